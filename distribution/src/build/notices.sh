#!/bin/sh
# Writes an image's NOTICE, and the same list for programs as legal/libraries.tsv: notices.sh IMAGE JMODS JAR...
# JMODS need not exist: the file "release" beside it names the vendor of the Java runtime.
set -eu
. "$(dirname "$0")/common.sh"
image=$1 jdk=$(dirname "$2")
shift 2
list=$image/legal/libraries.tsv
mkdir -p "$image/legal"

java=$(release_value "$image" JAVA_VERSION)
vendor=$(release_value "$jdk" IMPLEMENTOR)
sources=$(release_value "$jdk" SOURCE_REPO)
printf '%s\n' "$@" | awk -f "$scripts/libraries.awk" "$root/pom.xml" "$scripts/libraries.txt" - >"$list"
printf 'pkg:generic/openjdk@%s\tGPL-2.0-only WITH Classpath-exception-2.0\t%s\t\n' "$java" \
  "Copyright Oracle and/or its affiliates, and others${vendor:+; built by $vendor}" >>"$list"
LC_ALL=C sort -o "$list" "$list"

licences=$(grep -v '^pkg:generic/openjdk@' "$list" | cut -f 2 | grep -vxE 'Zlib|MIT-0|bzip2-1.0.6' | LC_ALL=C sort -u)
for licence in $licences; do
  [ -f "$scripts/licences/$licence.txt" ] || fail "libraries.txt names $licence. Add its text to distribution/src/build/licences."
done

{
  cat <<TEXT
gokafka is under the MIT licence: see the file LICENSE. It includes the software below.

The Java runtime is OpenJDK $java${vendor:+, built by $vendor}. Its licence is the GNU General Public
License, version 2, with the Classpath Exception. Its licences and notices are in legal/.
Its source code is at ${sources:-https://github.com/openjdk/jdk${java%%.*}u}.

The libraries' code is unchanged. Some jars have got a module descriptor, or have lost
the native libraries of other platforms. The jars in plugins/ keep their own notices.

TEXT
  awk -F '\t' '$1 !~ /^pkg:(maven\/io.gokafka\/|generic\/openjdk@)/ {
    sub(/^pkg:[a-z]*\//, "", $1); sub(/@/, " ", $1); sub(/.*\//, "", $4); sub(/@.*/, "", $4)
    print $1 ($4 == "" ? "" : ", inside " $4) "\n    " $3 "\n    Licence: " $2 "\n"
  }' "$list"
  for licence in $licences; do
    printf '\n==== %s ====\n\n' "$licence"
    cat "$scripts/licences/$licence.txt"
  done
} >"$image/NOTICE"
