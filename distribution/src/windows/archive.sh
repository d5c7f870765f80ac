#!/bin/sh
# Makes OUT/gokafka-VERSION-windows.zip from the built jars, on Linux or macOS: archive.sh OUT
# The archive has no Java runtime, so it needs no JDK of Windows to be made.
set -eu
[ $# = 1 ] || { echo "usage: archive.sh OUT" >&2; exit 2; }
. "$(dirname "$0")/../build/common.sh"
. "$root/.mvn/find-jdk.sh"
image=$target/gokafka
[ -d "$image" ] || fail "build the image first: ./gokafka version"
version=$("$image/bin/gokafka" --version)
version=${version#gokafka }
archive=$1/gokafka-$version-windows.zip

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
home=$work/gokafka-$version
mkdir -p "$1" "$home/bin" "$home/boot" "$home/conf"
cp "$root/distribution/src/windows/gokafka.cmd" "$home/bin/"
cp "$root/distribution/src/windows/README.md" "$home/"
# Unlike the image's modules, these jars have the codecs' libraries for Windows.
boot_jars | while read -r file; do cp "$file" "$home/boot/"; done
cp "$image/conf/gokafka.properties" "$home/conf/"
for part in plugins docs examples sdk proto monitoring CHANGELOG.md LICENSE NOTICE; do cp -R "$image/$part" "$home/"; done
# Only the file storage is tested against Windows' rules for open files.
rm -r "$home/plugins/storage-rocksdb"
"$JAVA_HOME/bin/jar" --create --no-manifest --file "$archive" -C "$work" "gokafka-$version"
echo "The archive: $archive"
