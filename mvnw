#!/bin/sh
# The standard Maven Wrapper (.mvn/wrapper/mvnw, 3.3.4, only-script), after looking for a JDK that is new enough:
# the default java of a machine often is not.
here=$(cd "$(dirname "$0")" && pwd -P) || exit 1
. "$here/.mvn/find-jdk.sh"
# Sourced, because it looks for .mvn beside the script that was started.
maven() { . "$here/.mvn/wrapper/mvnw"; }

# A run of this project's tests has a short output, unless a flag chooses the output.
case " $* " in
  *" -q "* | *" --quiet "* | *" -X "* | *" --debug "* | *" -l "* | *" --log-file "* | *" -f "* | *" --file "*) ;;
  *" verify "* | *" test "* | *" test-compile "*) [ "$(pwd -P)" != "$here" ] || . "$here/.mvn/short-output.sh" ;;
esac
maven "$@"
