#!/bin/sh
# Builds a module of this folder, and the image if the module runs it, when they are missing or older than their sources: verification/build.sh harness
set -eu
root=$(cd "$(dirname "$0")/.." && pwd -P)
case $1 in
  benchmarks | harness) # these run the image as users get it: with its AOT caches
    "$root/gokafka" version >/dev/null
    if [ ! -f "$root/distribution/target/gokafka/lib/gokafka-server.aot" ]; then
      echo "recording the image's AOT caches ..." >&2
      "$root/mvnw" -q -f "$root/pom.xml" -Dimage.only package >&2
    fi
    ;;
esac
module=$root/verification/$1
jar() { ls -t "$module/target/gokafka-$1"-*.jar 2>/dev/null | head -n 1; }
built=$(jar "$1")
if [ -z "$built" ] || [ -n "$(find "$root/pom.xml" "$module/pom.xml" "$root"/verification/*/src/main "$root"/modules/*/src/main -newer "$built" -type f | head -n 1)" ]; then
  echo "building verification/$1 ..." >&2
  "$root/mvnw" -q -f "$root/pom.xml" -pl "verification/$1" -am -DskipTests package >&2
  touch "$(jar "$1")" # Maven leaves a jar alone in which nothing has changed
fi
