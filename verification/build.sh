#!/bin/sh
# Builds a module of this folder or of benchmarks/, and the image if the module runs it, when they are missing or older than their sources: verification/build.sh harness [--without-image]
set -eu
root=$(cd "$(dirname "$0")/.." && pwd -P)
case $* in
  benchmarks | harness) # these run the image as users get it: with its AOT caches
    "$root/gokafka" version >/dev/null
    if [ ! -f "$root/distribution/target/gokafka/lib/gokafka-server.aot" ]; then
      echo "recording the image's AOT caches ..." >&2
      "$root/mvnw" -q -f "$root/pom.xml" -Dimage.only package >&2
    fi
    ;;
esac
case $1 in
  benchmarks) folder=benchmarks/harness ;;
  microbenchmarks) folder=benchmarks/jmh ;;
  *) folder=verification/$1 ;;
esac
module=$root/$folder
jar() { ls -t "$module/target/gokafka-$1"-*.jar 2>/dev/null | head -n 1; }
built=$(jar "$1")
if [ -z "$built" ] || [ -n "$(find "$root/pom.xml" "$module/pom.xml" "$root"/verification/*/src/main "$module/src/main" "$root"/modules/*/src/main "$root"/modules/*/*/src/main -newer "$built" -type f | head -n 1)" ]; then
  echo "building $folder ..." >&2
  "$root/mvnw" -q -f "$root/pom.xml" -pl "$folder" -am -DskipTests package >&2
  touch "$(jar "$1")" # Maven leaves a jar alone in which nothing has changed
fi
