#!/bin/sh
# Puts the manual, the changelog, the examples and the .proto files into an image, in place of the earlier ones: manual.sh IMAGE
set -eu
. "$(dirname "$0")/common.sh"
image=$(cd "$1" && pwd -P)
protos=modules/transport-grpc-proto/src/main/proto

cd "$image"
rm -rf docs examples proto modules
manual_files | tar -C "$root" -cf - -T - | tar -xof -
mv "$protos" proto
rm -r modules

find . -type f -o -type d | awk -v protos="$protos" -f "$scripts/links.awk"
chmod -R u+rwX,go+rX,go-w CHANGELOG.md docs examples proto
