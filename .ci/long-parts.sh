# The parts of ".ci/run --long", in their order. Sourced by .ci/run.
# shellcheck shell=bash disable=SC2034,SC2154 # .ci/run and this file share their variables

long_parts=(
  long-units long-brokers long-clients test-broker upgrades kafka kafka-tests builtin search simulation builtin-simulation
  hostile-load planned-work safety attacks tls-attacks ordered-queues builtin-attacks downtime power-cuts year
  examples containers kubernetes macos windows arm release
)

# These have no deadlines and need only a JDK, so "--long" runs them beside the parts before them. Those after them need a quiet machine.
background_parts=(search simulation builtin-simulation)

# The long tests that need another program than gokafka have parts of their own.
with_kafka=KafkaAsSourceIT,StreamsBackupIT,FailoverGuideIT,MoveFromKafkaIT,ShareGroupsAsInKafkaIT,SecuredSourceIT,SilentBrokerIT,ConnectGuideIT

# The packages of image tests that long-clients runs. long-brokers runs all others except upgrades.
client_packages=(kafka backups console links operations schedules schemas security share teams tiering)

image_for_users() { ./mvnw -B -q -Dimage.only package; }

long_image_tests() { # LAST-MODULE CLASS,... FLAG...
  maven_tests ./mvnw verify -T1 -Plong -Dgroups=long,repeated -pl "$1" -am -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false "${@:3}" -Dit.test="$2"
}

part_long-units() {
  maven_tests ./mvnw test -T1 -Plong -Dgroups=long,repeated
}

part_long-brokers() {
  # The example plugin is built from the published artifacts alone. The image tests then run it on a cluster.
  examples/storage-sqlite/build
  long_image_tests distribution "*IT$(printf ',!**/distribution/%s/*' "${client_packages[@]}" upgrades)"
}

part_long-clients() {
  long_image_tests distribution "$(printf '**/distribution/%s/*IT,' "${client_packages[@]}")!HostileLoadIT,!${with_kafka//,/,!}"
}

part_test-broker() {
  long_image_tests modules/testing/test 'io/gokafka/test/*IT' -Dfailsafe.failIfNoSpecifiedTests=false
}

part_hostile-load() {
  long_image_tests distribution HostileLoadIT
}

part_upgrades() {
  $tests/released.sh # the rolling upgrade starts from this one
  $tests/released.sh d6be0141 e7fc85e5 cba1223b # these must be refused
  long_image_tests distribution '**/distribution/upgrades/*IT,!PlannedWorkIT'
}

part_planned-work() {
  $tests/released.sh
  $tests/sarama.sh
  long_image_tests distribution PlannedWorkIT
}

part_kafka() {
  $tests/kafka.sh
  $tests/connect.sh
  long_image_tests distribution $with_kafka
}

part_kafka-tests() {
  step verification/kafka-tests/run
  step env STORAGE=file verification/kafka-tests/run 'Produce|Fetch|ListOffsets|DeleteRecords|Transactions'
}

part_safety() {
  step verification/harness/src/safety/break-rules.sh -n all
}

part_search() {
  step verification/search --long
  step verification/harness/src/safety/break-rules.sh -n -s all
}

simulations() { # ENGINE
  local run=(./simulate --consensus "$1" --threads 2 --first 1001)
  step "${run[@]}" --seeds 150
  step "${run[@]}" --seeds 50 --queues
  step "${run[@]}" --seeds 50 --ordered
  step ./simulate --consensus "$1" --seeds 1 --ordered --large
  step "${run[@]}" --seeds 50 --downtime
  step "${run[@]}" --seeds 50 --schedules
  step "${run[@]}" --seeds 50 --limits
  step "${run[@]}" --seeds 100 --backups
  step "${run[@]}" --seeds 100 --tiering
  step "${run[@]}" --seeds 50 --first-starts
  step "${run[@]}" --seeds 500 --mistakes
  step "${run[@]}" --seeds 1000 --one-partition
}
part_simulation() { simulations jgroups-raft; }
part_builtin-simulation() { simulations builtin; }

part_attacks() {
  # Damage, losses of power, killed leaders, clocks that jump, a lost disk and moves are all in this seed.
  attack 2430 --duration 60s --brokers 3 --plain --processors 0
  # Cloned, old, unmounted, swapped and stalled disks.
  attack 1 --duration 60s --brokers 3 --plain --processors 0 --faults mistakes
  # Tiered topics, with a store that is away or damaged at times.
  attack 1 --duration 30s --brokers 3 --plain --processors 0 --tiering
  # The faults of the first run on the other storage.
  attack 2430 --duration 60s --brokers 3 --plain --processors 0 --storage file
  # Kafka Connect and Kafka Streams, with killed brokers and instances.
  attack 1 --workload pipeline --duration 20s --faults kill-leader,kill-coordinator
  # The workers of a share group.
  attack 2 --workload queues --duration 20s --brokers 3 --plain --processors 0 --faults kill-leader,kill-coordinator,pause,cut-leader
}

# Together with seed 2430, the schedules of these seeds have each kind of fault.
other_faults() { # FLAG...
  local seed run=(--duration 60s --rate 100 --processors 0 "$@")
  for seed in 10 201 1395; do
    attack $seed "${run[@]}" --brokers 3
  done
  attack 2272 "${run[@]}" --brokers 5 # two brokers are down at once
}

# Production's setup: TLS, logins, and the launcher's JVM options.
part_tls-attacks() { other_faults --tls --launcher-jvm; }

part_ordered-queues() {
  local run=(--workload queues --ordered --brokers 3 --plain --processors 0 --faults 'kill-leader,kill-coordinator,isolate,pause,stop')
  # The control comes first: a test that passes an unordered queue proves nothing.
  attack 1 "${run[@]}" --duration 10s --control
  attack 2 "${run[@]}" --duration 40s --compacted
  attack 3 "${run[@]}" --duration 3m --rate 700 --jobs 100000
}

# Each ability of the engine and each coordinator's failover. Tests that only write and read logs would repeat the default engine's run.
part_builtin() {
  local features=(
    BackupIT OldPositionsIT StandbyIT TieringIT CompactionIT FollowerReadIT
    ThrottledMoveIT GrowAndShrinkIT BalanceIT RecoverIT RejoinIT DiskMistakesIT RepairIT RocksRepairIT DiskFullIT
    GroupIT ShareGroupFaultsIT TransactionKillIT RegistryKillIT SecuritySwitchIT KafkaToolsIT TourIT
  )
  maven_tests ./mvnw verify -T1 -Plong -pl distribution -am -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false \
    -Dgokafka.consensus=builtin -Dit.test="$(IFS=,; echo "${features[*]}")"
}

# Operators' mistakes with disks are left to this engine's simulation and DiskMistakesIT.
part_builtin-attacks() {
  local run=(--rate 100 --brokers 3 --processors 0 --consensus builtin)
  other_faults --plain --consensus builtin
  attack 2430 "${run[@]}" --duration 60s --plain
  attack 2 "${run[@]}" --duration 15s --tls --launcher-jvm --faults kill-leader,pause,cut-leader
}

part_downtime() {
  local run=(--workload downtime --duration 20s) network=silent-host,cut-off,broken-link,one-way-link,mtu-black-hole
  # The seeds hit different brokers and links. Seed 0 hits the leader of the metadata.
  attack 2 "${run[@]}"
  attack 0 "${run[@]}" --faults $network --tls
  attack 1 "${run[@]}" --faults $network --brokers 5
  attack 3 "${run[@]}" --faults all,-silent-for-clients,-planned-work --consensus builtin
  attack 4 "${run[@]}" --faults broken-link,slow-drain --storage file
}

part_power-cuts() {
  # The control comes first: a test that misses the losses of durability=os proves nothing.
  local status=0
  verification/power-cuts --seed 1 --control || status=$?
  case $status in
    0) step verification/power-cuts --seed 1 ;;
    77) echo "SKIPPED: this machine cannot run the cuts of power" ;;
    *) return $status ;;
  esac
}

part_year() {
  attack 12 --workload year
  attack 3 --workload year --months 6 --brokers 1 --storage file
}

part_examples() {
  image_for_users
  step $tests/first-steps.sh
  # Projects that use gokafka-test, offline on Java 17 and 25.
  step modules/testing/test/run-examples
}

part_containers() {
  image_for_users
  distribution/src/container/tools.sh --test
  step distribution/src/container/test/docker/run
  step distribution/src/container/test/run
}

part_kubernetes() {
  image_for_users
  $tests/released.sh
  distribution/src/container/tools.sh --kubernetes
  step distribution/src/container/test/node/run
  step distribution/src/container/test/run --kubernetes
}

# A test exits with 77 after it has said what this machine lacks.
platform() { "verification/platforms/$1" || { [ $? = 77 ] && echo "SKIPPED: this machine cannot stand in for $1"; }; }
part_macos() { platform macos; }
part_windows() { platform windows; }
part_arm() { platform arm; }

part_release() {
  $tests/release/run.sh
}
