#!/bin/sh
# Prints a warning if a JDK is older than the latest quarterly security update. Usage: jdk-age.sh JAVA_HOME [TODAY, as 2027-01-31]
set -eu
built=$(sed -n 's/^JAVA_VERSION_DATE="\(.*\)"/\1/p' "$1/release" 2>/dev/null || true)
[ -n "$built" ] || { echo "the JDK in $1 does not name its release date, so check that it has the latest security update" && exit; }

# Updates come out on the third Tuesday of January, April, July and October, which is the 21st at the latest.
month_of() { echo "$1" | awk -F- '{ print $1 * 12 + $2 - 1 }'; }
today=${2:-$(date +%Y-%m-%d)}
month=$(month_of "$today")
[ "${today##*-}" -gt 21 ] || month=$((month - 1))
latest=$((month - month % 3))
if [ "$(month_of "$built")" -lt $latest ]; then
  printf 'the JDK in %s is of %s, and lacks the security update of %d-%02d. Install the current JDK, and set JAVA_HOME.\n' \
    "$1" "$built" $((latest / 12)) $((latest % 12 + 1))
fi
