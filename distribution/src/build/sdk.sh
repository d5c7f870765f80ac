#!/bin/sh
# Lays out what plugin authors compile against, in place of the earlier files: sdk.sh VERSION IMAGE JAVADOC
# IMAGE/sdk/maven is a Maven repository. JAVADOC=true adds the jars of the sources, and IMAGE/sdk/javadoc.
set -eu
version=$1 sdk=$2/sdk javadoc=$3
. "$(dirname "$0")/common.sh"

# Sets $artifact to the path of the module's files in the repository, without an extension.
add_pom() { # MODULE-FOLDER
  id=$(sed -n 's|^  <artifactId>\(.*\)</artifactId>$|\1|p' "$1/pom.xml")
  artifact=$sdk/maven/io/gokafka/$id/$version/$id-$version
  mkdir -p "${artifact%/*}"
  cp "$1/pom.xml" "$artifact.pom"
}

sha1() { if command -v sha1sum >/dev/null; then sha1sum; else shasum; fi; }

rm -rf "$sdk"
add_pom "$root"
add_pom "$root/modules/features"
set --
for module in $sdk_modules; do
  add_pom "$root/modules/$module"
  cp "$root/modules/$module/target/${artifact##*/}.jar" "$artifact.jar"
  $javadoc || continue
  sources=$root/modules/$module/src/main/java
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$artifact-sources.jar" --date 2025-01-01T00:00:00Z -C "$sources" .
  name=$(sed -n 's/^module \(.*\) {$/\1/p' "$sources/module-info.java")
  set -- "$@" --module-source-path "$name=$sources" --module "$name"
done
# Maven warns of each file without a checksum.
for file in "$sdk"/maven/io/gokafka/*/*/*; do sha1 <"$file" | cut -c 1-40 >"$file.sha1"; done

if $javadoc; then
  "$JAVA_HOME/bin/javadoc" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -quiet -Xdoclint:none -notimestamp -notree --no-fonts \
    -encoding UTF-8 -doctitle "gokafka $version for plugin authors" -d "$sdk/javadoc" \
    --module-path "$(boot_jars | grep -v '/gokafka-[^/]*$' | tr '\n' :)$(cat "$target/javadoc.path")" "$@" \
    >"$target/javadoc.log" 2>&1 || { cat "$target/javadoc.log" >&2; exit 1; }
fi
chmod -R u+rwX,go+rX,go-w "$sdk"
