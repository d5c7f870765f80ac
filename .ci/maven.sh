# Runs Maven so that one failure hides no other, and turns its output into failures of the current part. Sourced by .ci/run.
# shellcheck shell=bash disable=SC2154 # runner.sh sets part and logs

# Reports the goals that failed and the modules that Maven then left out.
build_failures() { # LOG
  local line skipped
  while IFS= read -r line; do failure "$line" ".ci/run $part"; done < <(
    sed -n 's/^\[ERROR\] Failed to execute goal .* on project \(.*\)/\1/p' "$1" | sort -u
  )
  skipped=$(grep -c '^\[INFO\] gokafka.* SKIPPED$' "$1" || :)
  [ "$skipped" = 0 ] || failure "$skipped modules were not built, because they depend on a failed one" ".ci/run $part"
}

# Maven would stop at the first module with a failed test. Here it goes on, so the test reports decide instead of its exit code.
maven_tests() { # ./mvnw ARGUMENT...
  local status=0 before
  before=$(wc -l <"$logs/$part.failures")
  rm -f target/failed-tests.txt
  "$@" --fail-at-end -Dmaven.test.failure.ignore=true || status=$?
  [ ! -f target/failed-tests.txt ] || cat target/failed-tests.txt >>"$logs/$part.failures"
  build_failures target/maven.log
  [ "$(wc -l <"$logs/$part.failures")" = "$before" ] || return 0
  if [ $status != 0 ] || grep -qE '^\[ERROR\] (Tests run:|There (are|was) )' target/maven.log; then
    failure "Maven reported an error that no test report shows; see target/maven.log" ".ci/run $part"
  fi
}

check_format() {
  local log=$logs/format.maven.log status=0 file
  # With --fail-at-end, Maven would leave out the modules that depend on a misformatted one.
  ./mvnw -B -q --fail-never -Pkafka-tests spotless:check >"$log" 2>&1 || status=$?
  cat "$log"
  while IFS= read -r file; do
    failure "$file is not formatted; ./mvnw spotless:apply fixes it" ".ci/run format"
  done < <(awk '/Failed to execute goal/ { module = $0; sub(/.* on project /, "", module); sub(/:.*/, "", module) }
    NF == 2 && $2 ~ /^src\/.*\.java$/ { print module ": " $2 }' "$log" | sort -u)
  [ -s "$logs/$part.failures" ] || { [ $status = 0 ] && ! grep -q '^\[ERROR\]' "$log"; }
}

# javac loads its plugins again for each of the 90 compilations, so they would never get warm, unless they are on the JVM's own class path.
# Maven's start script has no option for that class path, so this does what the script does.
maven_with_warm_linters() { # ARGUMENT...
  local home linters=$PWD/$logs/linters.path
  . .mvn/find-jdk.sh
  ./mvnw -B -q -f .ci/linters/pom.xml dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile="$linters" || return
  home=$(./mvnw -B --version | sed -n 's/^Maven home: //p')
  # env.class.path keeps javac from compiling against that class path when a module has none of its own.
  "$JAVA_HOME/bin/java" @.mvn/jvm.config -XX:TieredStopAtLevel=4 -Xms2g -Xmx3g -Denv.class.path=.ci/linters -cp "$home/boot/*:$(cat "$linters")" \
    -Dclassworlds.conf="$home/bin/m2.conf" -Dmaven.home="$home" -Dmaven.multiModuleProjectDirectory="$PWD" \
    org.codehaus.plexus.classworlds.launcher.Launcher "$@"
}

# Builds the jars but not the image, which the tests' pass links.
lint_pass() { # LOG FLAG...
  # .mvn/jvm.config hides the compiler plugin's warnings, which include a false alarm about automatic modules.
  maven_with_warm_linters -B --fail-at-end -Plint,kafka-tests -DskipTests -Dimage.skip -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.compiler=warn \
    "${@:2}" package >"$1" 2>&1
}

# Maven does not recompile when only the compiler's options change. So whatever was compiled since the last clean lint is compiled again.
remove_unchecked_classes() { # STAMP
  local state
  for state in {*,*/*,modules/*/*}/target/maven-status; do
    [ -d "$state" ] || continue
    if [ ! -f "$1" ] || [ -n "$(find "${state%/*}"/{classes,test-classes} -name '*.class' -newer "$1" -print -quit 2>/dev/null)" ]; then
      find "$state" -name inputFiles.lst -delete
    fi
  done
}

compile_with_linters() {
  local stamp=$logs/linted log=$logs/lint.maven.log finding
  remove_unchecked_classes "$stamp"
  if lint_pass "$log"; then
    touch "$stamp"
    return
  fi
  # A finding stops its module and all that depend on it. With findings as warnings, those modules get checked and the tests can run.
  lint_pass "$log.all" -Dlint.strict=-Xlint:-options -Dlint.error-prone=-XepAllErrorsAsWarnings -Dlint.nullaway=WARN || :
  grep -hv '^\[INFO\]' "$log.all" | tail -n 200 || :
  while IFS= read -r finding; do failure "$finding" ".ci/run lint"; done < <(
    sed -n "s#^\[\(WARNING\|ERROR\)\] $PWD/\(.*\.java:\[.*\)#\2#p" "$log" "$log.all" | sort -u
  )
  build_failures "$log.all" # what does not compile at all
  [ -s "$logs/$part.failures" ] || build_failures "$log"
  [ -s "$logs/$part.failures" ] || { tail -n 40 "$log"; return 1; }
}
