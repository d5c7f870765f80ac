#!/bin/sh
# Makes the archive of another platform from the built jars: cross-archive.sh VERSION JMODS OUT
# Such an archive has no AOT caches, because only the platform itself can record them.
set -eu
version=$1 jmods=$2 out=$3
. "$(dirname "$0")/../build/common.sh"
. "$root/.mvn/find-jdk.sh"
[ -d "$target/gokafka" ] || fail "build the image first: ./gokafka version"
platform=$(platform_name "$("$JAVA_HOME/bin/jmod" describe "$jmods/java.base.jmod" | sed -n 's/^platform //p')")
archive=$out/gokafka-$version-$platform.tar.gz
[ ! -e "$archive" ] || fail "$jmods is for $platform, and $archive exists already"

image=$target/cross/gokafka-$version
rm -rf "$target/cross"
sh "$scripts/link.sh" "$version" "$platform" "$(ls "$target/gokafka/plugins")" "$image" "$jmods"
cp -R "$target/gokafka/share" "$target/gokafka/sdk" "$image/"
pack "$image" "$archive"
rm -rf "$target/cross"
echo "The archive: $archive"
