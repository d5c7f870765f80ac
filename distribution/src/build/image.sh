#!/bin/sh
# Makes the image, target/gokafka/. Maven calls this script in the package phase:
#   image.sh VERSION PLATFORM "PLUGIN..." COMPLETE JAVADOC
# With COMPLETE=true, the image is compressed, gets the AOT caches and the shells' completions, and is packed as
# target/gokafka-VERSION-PLATFORM.tar.gz. An image without these works the same, but its programs start more slowly.
# With JAVADOC=true, the image's sdk/ gets the Javadoc and the sources.
# The image is always for the platform of the JDK. PLATFORM names the archive; "auto" takes the JDK's.
# A shell script, as jlink, the class data archives and the plugin folders are plain commands on plain files.
set -eu
version=$1 name=$2 plugins=$3 complete=$4 javadoc=$5
. "$(dirname "$0")/common.sh"
case $complete in true | false) ;; *) fail "image.complete is '$complete'; allowed are true and false" ;; esac
case $javadoc in true | false) ;; *) fail "image.javadoc is '$javadoc'; allowed are true and false" ;; esac
platform=$(jdk_platform)
[ "$name" != auto ] || name=$platform
stage=$target/image
image=$stage/gokafka-$version
archive=$target/gokafka-$version-$name.tar.gz

step() { echo "image: $*"; }
checksums() { tr '\n' '\000' | xargs -0 cksum; }

# Nothing is made anew (and nothing pulled from under a running broker) while what goes in is the same.
is_current() {
  cmp -s "$target/image.inputs.new" "$target/image.inputs" && [ -x "$target/gokafka/bin/gokafka" ] &&
    { ! $complete || [ -s "$target/gokafka/lib/gokafka-server.aot" ]; }
}

# A build without Javadoc keeps the Javadoc of an earlier build, while the sources are the same.
sdk_is_current() {
  cmp -s "$target/sdk.inputs.new" "$target/sdk.inputs" && [ -d "$target/gokafka/sdk" ] &&
    { ! $javadoc || [ -d "$target/gokafka/sdk/javadoc" ]; }
}

# One AOT cache for short commands and one for brokers. Each cache is recorded while its program works.
record_aot_caches() {
  GOKAFKA_AOT_TRAIN=1 "$image/bin/gokafka" version --output json >"$target/aot.log" 2>&1 || :
  [ -s "$image/lib/gokafka-cli.aot" ] || { cat "$target/aot.log" >&2; exit 1; }
  "$JAVA_HOME/bin/java" -cp "$image/plugins/transport-kafka/*" "$scripts/Rehearsal.java" "$image" "$stage/rehearsal" \
    >>"$target/aot.log" 2>&1 || :
  [ -s "$image/lib/gokafka-server.aot" ] || { cat "$target/aot.log" >&2; exit 1; }
}

# Completion, where the shells look for it below /usr and /usr/local.
completion() { # SHELL FILE
  mkdir -p "$image/share/$(dirname "$2")"
  "$image/bin/gokafka" completion "$1" >"$image/share/$2"
}

make_image() {
  step "links the Java runtime, and adds the plugins"
  COMPRESS=$complete sh "$scripts/link.sh" "$version" "$platform" "$plugins" "$image"
  # The class data of the JDK: compact headers need an archive of their own.
  "$image/bin/java" -XX:+UseSerialGC -Xshare:dump -Xlog:disable -Xlog:all=error >/dev/null
  if $complete; then
    step "records the AOT caches on a running cluster"
    record_aot_caches
    completion bash bash-completion/completions/gokafka
    completion zsh zsh/site-functions/_gokafka
    completion fish fish/vendor_completions.d/gokafka.fish
  fi
  chmod -R u+w,go+rX,go-w "$image" # whatever the umask is
  rm -rf "$target/gokafka"
  mv "$image" "$target/gokafka"
}

{
  echo "$JAVA_HOME"
  {
    boot_jars
    for plugin in $plugins; do plugin_jars "$plugin" "$version"; done
    find "$root/distribution/src/image" "$scripts" "$root/LICENSE" -type f
  } | sort | checksums
} >"$target/image.inputs.new"
manual_files | (cd "$root" && checksums) >"$target/manual.inputs.new"
for module in $sdk_modules; do
  find "$root/pom.xml" "$root/modules/$module/pom.xml" "$root/modules/$module/src/main" -type f
done | sort -u | checksums >"$target/sdk.inputs.new"
rm -rf "$stage"
mkdir -p "$stage"

# The archive goes with each change, so an archive that exists always has the present image.
if ! is_current; then
  rm -f "$archive" "$target/image.inputs"
  make_image
elif ! cmp -s "$target/manual.inputs.new" "$target/manual.inputs"; then
  rm -f "$archive"
  sh "$scripts/manual.sh" "$target/gokafka"
fi
mv "$target/manual.inputs.new" "$target/manual.inputs"
mv "$target/image.inputs.new" "$target/image.inputs"
if ! sdk_is_current; then
  rm -f "$archive" "$target/sdk.inputs"
  ! $javadoc || step "writes the Javadoc"
  sh "$scripts/sdk.sh" "$version" "$target/gokafka" "$javadoc"
fi
mv "$target/sdk.inputs.new" "$target/sdk.inputs"

if $complete && [ ! -f "$archive" ]; then
  step "packs $archive"
  cp -Rp "$target/gokafka" "$image"
  pack "$image" "$archive"
fi
rm -rf "$stage"
step "ready in $target/gokafka"
