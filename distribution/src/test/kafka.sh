#!/bin/sh
# Fetches Apache Kafka from Maven Central for the long tests of links: the newest version, and the oldest that a link can read.
set -eu
root=$(cd "$(dirname "$0")/../../.." && pwd -P)
old=$(sed -n 's|.*<kafka-old.version>\(.*\)</.*|\1|p' "$root/pom.xml")

fetch() { # FOLDER FLAG...
  folder=$root/distribution/target/$1
  shift
  rm -rf "$folder"
  "$root/mvnw" -B -q -f "$root/benchmarks/kafka/pom.xml" dependency:copy-dependencies -DoutputDirectory="$folder" "$@"
}

fetch kafka
fetch kafka-old -Dkafka.version="$old"
