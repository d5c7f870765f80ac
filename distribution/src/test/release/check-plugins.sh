#!/usr/bin/env bash
# Builds the example plugins outside of the clone, from an archive alone, and runs them on its brokers: check-plugins.sh ARCHIVE
# The clone gives only Maven. The brokers take eight ports from PORT on.
. "$(dirname "$0")/common.sh"
image="$work/the archive"
mkdir "$image"
tar -C "$image" --strip-components=1 -xzf "$1"
cd "$work"
port=${PORT:-$((20000 + RANDOM % 12000))}
brokers=()

gokafka() { "$image/bin/gokafka" "$@" --bootstrap-server "127.0.0.1:$port"; }

says() { # EXIT-CODE PATTERN COMMAND...
  local code=0
  "${@:3}" >said 2>&1 || code=$?
  [ $code = "$1" ] && grep -qE -- "$2" said || fail "${*:3}: expected $1 and '$2', got $code and: $(cat said)"
}

start() { # NUMBER FLAG...
  local at=$((port + $1 * 4))
  : >"b$1.out"
  "$image/bin/gokafka" server --id "b$1" --data-dir "b$1" --grpc-addr "127.0.0.1:$at" --http-addr "127.0.0.1:$((at + 1))" \
    --raft-addr "127.0.0.1:$((at + 2))" --kafka-addr "127.0.0.1:$((at + 3))" "${@:2}" >"b$1.out" 2>"b$1.log" &
  brokers+=($!)
  within 120 test -s "b$1.out"
}

stop() {
  [ ${#brokers[@]} = 0 ] || kill "${brokers[@]}" || :
  wait
  brokers=()
}

clean_up() {
  [ "$status" = 0 ] || tail -n 10 b?.log || :
  stop
}

step "the archive has the Javadoc and the sources"
for file in javadoc/io.gokafka.{api/io/gokafka/api/schema/SchemaFormat,tck/io/gokafka/tck/schema/SchemaFormatContract}.html; do
  [ -s "$image/sdk/$file" ] || fail "sdk/$file is missing"
done
ls "$image"/sdk/maven/io/gokafka/gokafka-api/*/*-sources.jar >/dev/null

step "copies of the examples build, and the format passes its contract"
for example in schema-csv feature-keys; do
  cp -R "$image/examples/$example" .
  "$root/mvnw" -B -q -f "$work/$example/pom.xml" "-Dgokafka.home=$image" "-Dmaven.repo.local=$work/local" \
    "-Dmaven.repo.local.tail=${MAVEN_REPOSITORY:-$HOME/.m2/repository}" verify
done
says 0 'Tests run: [1-9][0-9]*, Failures: 0' cat schema-csv/target/surefire-reports/*.txt
for artifact in api tck kernel; do cmp {local,"$image/sdk/maven"}/io/gokafka/gokafka-$artifact/*/*[!s].jar; done

step "the plugins are listed"
export GOKAFKA_PLUGIN_DIRS=$work/schema-csv/target/plugins
cp -R feature-keys/target/plugins/feature-keys "$image/plugins/"
says 0 '^feature +keys +1.0.0' "$image/bin/gokafka" plugins list
start 0
says 0 feature=keys gokafka brokers describe b0

step "the commands and the console use the format"
printf 'id:int\nname:text\n' >people.txt
gokafka schemas register people-value people.txt --type CSV
gokafka produce --topic people '{"id": 7, "name": "ann"}' --value-schema latest
says 0 '"id":7,"name":"ann"' gokafka consume --topic people --decode
says 0 '"CSV"' curl -sSf "http://127.0.0.1:$((port + 1))/api/v1/schema-formats"

step "the feature has its say in settings and records"
gokafka apply - <<<'topics: {keyed: {config: {keys.required: true}}}'
gokafka produce --topic keyed --key k first
says 1 'demands a key' gokafka produce --topic keyed second
says 1 'a dead letter may have no key' gokafka topics alter keyed --config errors.deadletterqueue.group.enable=true

step "without the feature, the topic is readable, and takes records again when its setting is deleted"
stop
"$image/bin/gokafka" storage verify b0 >/dev/null
rm -r "$image/plugins/feature-keys"
start 0
says 0 first gokafka consume --topic keyed
says 1 'has the setting keys.required' gokafka produce --topic keyed --key k second
gokafka topics alter keyed --delete-config keys.required
gokafka produce --topic keyed second

step "a broker that lacks the feature of another broker takes no unchecked record"
stop
start 0 --set "plugin-dirs=$work/feature-keys/target/plugins"
start 1 --join-addr "127.0.0.1:$port"
gokafka topics create mixed --replicas b0 --replicas b1 --config keys.required=true
gokafka produce --topic mixed --partition 0 --key k first
says 1 'has the setting keys.required' gokafka produce --topic mixed --partition 1 first
warns() { { gokafka status 2>&1 || :; } | grep -F "keys.required of topic 'mixed'"; }
within 60 warns
step passed
