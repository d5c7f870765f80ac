#!/bin/sh
# Builds the image, and puts the Maven artifacts of modules/ into OUT/maven, which is a Maven repository: maven.sh OUT
# The usual local repository is only read, so no other build on this machine meets these artifacts.
set -eu
. "$(dirname "$0")/../build/common.sh"
out=$(cd "$1" && pwd -P)
cd "$root"

deploy() { # MAVEN ARGUMENT...
  ./mvnw -B -q -Ppublish -Dimage.only "-Dmaven.repo.local=$root/target/repository" \
    "-Dmaven.repo.local.tail=${MAVEN_REPOSITORY:-$HOME/.m2/repository}" \
    "-DaltDeploymentRepository=release::file://$out/maven" "$@" deploy
}

deploy -Dmaven.javadoc.skip=true
# Only the modules that programs compile against get Javadoc.
deploy -pl modules/api,modules/client,modules/testing/tck,modules/testing/test
echo "The Maven repository: $out/maven"
