#!/bin/sh
# Lays out the resources of an artifact that gokafka-test unpacks (its class Bundle). Maven calls it after the image is built:
#   pack.sh broker CLASSES   the broker's jars, for any platform
#   pack.sh image CLASSES    the image's Java, with the broker's modules and the AOT cache, for this machine's platform
set -eu
kind=$1 classes=$2
built=$(cd "$(dirname "$0")/../../../distribution/target" && pwd -P)
image=$built/gokafka

case $kind in
  broker) name=broker ;;
  image) name=image-$(uname -s | sed 's/Linux/linux/; s/Darwin/macos/')-$(uname -m | sed 's/arm64/aarch64/') ;;
  *) echo "usage: pack.sh broker|image CLASSES" >&2; exit 2 ;;
esac
out=$classes/META-INF/gokafka-test/$name
new=$classes.new
rm -rf "$new"
mkdir -p "$new"

if [ "$kind" = broker ]; then
  # The image's own jars have only this platform's native libraries. RocksDB's libraries for all platforms would triple the size.
  mkdir "$new/boot" "$new/plugins"
  { tr ':' '\n' <"$built/boot.path"; echo; ls "$built"/boot/*.jar; } | sed '/^$/d' | while read -r jar; do cp "$jar" "$new/boot/"; done
  for plugin in storage-file consensus-jgroups consensus-builtin transport-grpc transport-kafka schema-formats objects-file; do
    cp -R "$image/plugins/$plugin" "$new/plugins/"
  done
else
  mkdir "$new/bin"
  cp "$image/bin/java" "$new/bin/"
  cp -RL "$image/conf" "$image/lib" "$new/"
  rm -f "$new/conf/gokafka.properties" "$new/lib/gokafka-cli.aot" "$new"/lib/server/*.jsa
fi
chmod -R u+rwX,go+rX "$new"

sha256() { if command -v sha256sum >/dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi; }
(
  cd "$new"
  files=$(find . -type f | sed 's,^\./,,' | LC_ALL=C sort)
  echo "$files" | while read -r file; do sha256 "$file"; done | sha256 | cut -c 1-16
  echo "$files" | while read -r file; do
    case $file in bin/java | lib/jspawnhelper) mode=x ;; *) mode=- ;; esac
    echo "$(($(wc -c <"$file"))) $mode $file"
  done
) >"$classes.index"
mv "$classes.index" "$new/index"

# Files that are as old as before spare Maven the making of a large jar.
if cmp -s "$new/index" "$out/index"; then
  rm -rf "$new"
  exit 0
fi
rm -rf "$classes"
mkdir -p "$(dirname "$out")"
mv "$new" "$out"
for notice in "$image"/LICENSE "$image"/NOTICE* "$image"/THIRD* "$image"/licenses "$image"/legal; do
  if [ -e "$notice" ]; then cp -RL "$notice" "$classes/META-INF/"; fi
done
chmod -R u+rwX,go+rX "$classes"
