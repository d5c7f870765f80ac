#!/bin/sh
# Builds the images of released versions from the history, for the tests of upgrades: released.sh [all | COMMIT...]
# Without an argument it builds the previous release, which a rolling upgrade starts from. "--previous" only prints that release's commit.
# Each image goes to distribution/target/released/COMMIT. An image that is there is not built again.
# The images get no AOT caches: recording takes longer than the tests' few starts would gain.
set -eu
root=$(cd "$(dirname "$0")/../../.." && pwd -P)
list=$root/distribution/src/test/java/io/gokafka/distribution/upgrades/Release.java
commits() { sed -n "s/^ *$1(\"\([0-9a-f]*\)\".*/\1/p" "$list"; }
previous=$(commits "$(sed -n 's/.* PREVIOUS = \(.*\);/\1/p' "$list")")
case ${1-} in
  --previous) echo "$previous" && exit ;;
  "") set -- "$previous" ;;
  all) set -- $(commits 'FORMAT_[0-9]*') ;;
esac
for commit in "$@"; do
  image=$root/distribution/target/released/$commit
  [ ! -x "$image/bin/gokafka" ] || continue
  git -C "$root" cat-file -e "$commit" || { echo "this clone lacks the commit $commit: run git fetch --unshallow" >&2; exit 1; }
  echo "building the image of $commit"
  source=$image.source
  rm -rf "$source"
  trap 'rm -rf "$source"' EXIT
  trap 'exit 130' HUP INT TERM
  mkdir -p "$source"
  git -C "$root" archive "$commit" | tar -C "$source" -xf -
  (cd "$source" && ./mvnw -B -T1C -Dimage.only -Dimage.complete=false -Dmaven.test.skip -pl distribution -am package) >"$image.log" 2>&1 ||
    { tail -n 40 "$image.log"; exit 1; }
  mv "$source/distribution/target/gokafka" "$image"
  rm -rf "$source" "$image.log"
done
