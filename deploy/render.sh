#!/bin/sh
# Generates the chart's settings list, which does not require Helm, then renders kubernetes.yaml from the chart.
# With --check, changes nothing: lints the chart and fails if kubernetes.yaml is out of date.
set -eu
here=$(cd "$(dirname "$0")" && pwd -P)
PATH=$PATH:$here/../distribution/target/tools/bin
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
[ $# != 0 ] || {
  echo "# The settings that the chart accepts. Written by deploy/render.sh."
  sed -n 's/^#\([a-z0-9.-]*\)=.*/\1/p' "$here/../distribution/src/image/conf/gokafka.properties"
} >"$here/helm/gokafka/files/settings.txt"
version=$(sed -n 's/^appVersion: //p' "$here/helm/gokafka/Chart.yaml")
"$here/package.sh" "$version" "$work"
rendered=$work/gokafka-$version-kubernetes.yaml

case $* in
  "") cp "$rendered" "$here/kubernetes.yaml" ;;
  --check)
    helm lint --quiet --strict "$here/helm/gokafka"
    for values in "$here"/examples/*.yaml; do helm lint --quiet --strict "$here/helm/gokafka" --values "$values"; done
    diff -u "$here/kubernetes.yaml" "$rendered" || { echo "deploy/kubernetes.yaml is outdated; run deploy/render.sh" >&2; exit 1; }
    ;;
  *) echo "usage: render.sh [--check]" >&2; exit 2 ;;
esac
