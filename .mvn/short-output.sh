# Sourced by mvnw: runs Maven with a short output, sums up the tests, and exits with Maven's status.
# Maven's log levels cannot do this, because one logger prints the result and each step of each module.

# Copies Maven's output to the log. Of the level INFO, prints only the progress and the result.
shorten() {
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line" >&3
    case $line in
      "[INFO] Tests run: 0,"*) continue ;;
      "[INFO] Tests run: "*" -- in "*IT) ;; # one module has most of these slow classes
      "[INFO] Tests run: "*" -- in "*) continue ;;
      "[INFO] Building gokafka"* | "[INFO] Tests run: "* | "[INFO] gokafka"*" SUCCESS ["* | "[INFO] gokafka"*" FAILURE ["*) ;;
      "[INFO] BUILD "* | "[INFO] Total time: "*) ;;
      "[INFO]"*) continue ;;
    esac
    printf '%s\n' "$line"
  done 3>"$1"
}

# Outside of target, which the goal "clean" deletes.
run=$(mktemp -d "${TMPDIR:-/tmp}/gokafka-maven.XXXXXX") || exit 1
trap 'mkdir -p target && mv "$run/log" target/maven.log; rm -rf "$run"' EXIT
trap 'exit 130' HUP INT TERM
: >"$run/began"
{
  (maven -B "$@") 2>&1
  echo $? >"$run/status"
} | shorten "$run/log"
read -r status <"$run/status" || status=1

echo "Maven's whole output is in target/maven.log"
if grep -q '] Tests run: ' "$run/log"; then
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC .mvn/TestSummary.java "$run/began"
fi
if [ "$status" = 0 ] && [ "$*" = verify ]; then
  echo "The quick tests have passed. .ci/run adds the linters and the tests of each feature on real brokers."
fi
exit "$status"
