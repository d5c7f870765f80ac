#!/usr/bin/env bash
# Copies the files of the preact that package.json names from npm into the sources, and sets the version in the root pom.
#   preact.sh [--check]     --check changes nothing, and fails when the sources differ from npm's files
# Maven Central lacks preact's security releases. With the files in the sources, the build needs neither npm nor Node.js.
set -euo pipefail
cd "$(dirname "$0")"
case "$*" in "" | --check) ;; *) echo "usage: preact.sh [--check]" >&2; exit 2 ;; esac
sources=src/main/resources/io/gokafka/console/web/preact
version=$(node -p 'require("./package.json").dependencies.preact')
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

(cd "$work" && tar -xzf "$(npm pack --silent --prefer-offline "preact@$version")")
mkdir "$work/preact"
cp "$work/package/LICENSE" "$work/preact/"
cp "$work/package/dist/preact.mjs" "$work/preact/preact.js"
# A browser resolves a package name only through an inline import map, which the console's content security policy forbids.
sed 's|from"preact"|from"./preact.js"|' "$work/package/hooks/dist/hooks.mjs" >"$work/preact/hooks.js"

if [ $# = 0 ]; then
  rm -rf $sources
  cp -R "$work/preact" $sources
  sed -i "s|<preact.version>.*<|<preact.version>$version<|" ../../pom.xml
elif ! diff -rq "$work/preact" $sources || ! grep -qF "<preact.version>$version<" ../../pom.xml; then
  echo "The sources or the root pom do not have preact $version. Run modules/console/preact.sh." >&2
  exit 1
fi
