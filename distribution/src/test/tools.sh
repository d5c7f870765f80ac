#!/usr/bin/env bash
# Installs what tests need and Maven does not bring: kcat, confluent-kafka for Python (Debian) and KafkaJS (npm) for the tests with Kafka clients; ip, tc, nft
# and cc (Debian) for the fault harness; Chromium and Prometheus (Debian), playwright-core and axe-core (npm) for the console and the metrics.
# What cannot be installed is said, and its tests are skipped then; with CI=true
# those with Kafka clients fail. --ci leaves out what only the long tests need.
set -u
here=$(cd "$(dirname "$0")/../.." && pwd -P)
root=
[ "$(id -u)" = 0 ] || root="sudo -n"

install() { # PACKAGE...
  command -v apt-get >/dev/null && $root apt-get update -qq && $root apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

command -v kcat >/dev/null || install kcat || echo "NOT INSTALLED: kcat. Tests of librdkafka need it." >&2
/usr/bin/python3 -c 'import confluent_kafka' 2>/dev/null || install python3-confluent-kafka ||
  echo "NOT INSTALLED: python3-confluent-kafka. The fault harness goes without its producers on librdkafka." >&2
command -v openssl >/dev/null || install openssl || echo "NOT INSTALLED: openssl. Tests of certificates need it." >&2
node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null ||
  echo "NOT INSTALLED: Node.js 26 or newer, from https://nodejs.org. Tests of KafkaJS and the console need it." >&2
command -v ip >/dev/null && command -v nft >/dev/null || install iproute2 nftables ||
  echo "NOT INSTALLED: iproute2, nftables. The fault harness goes without network namespaces." >&2
command -v cc >/dev/null || install gcc libc6-dev ||
  echo "NOT INSTALLED: gcc. The fault harness goes without clocks that jump." >&2
command -v chromium >/dev/null || install chromium fonts-dejavu-core || echo "NOT INSTALLED: chromium. Tests of the console need it." >&2
# Unpacked, not installed: the package would start a service. Newer Debians have promtool in a package of its own.
if [ ! -x "$here/target/prometheus/usr/bin/promtool" ]; then
  mkdir -p "$here/target/prometheus"
  (cd "$here/target/prometheus" && { apt-get download -qq prometheus || { $root apt-get update -qq && apt-get download -qq prometheus; }; } &&
    { apt-get download -qq promtool || :; } && for package in *.deb; do dpkg -x "$package" .; done) 2>/dev/null ||
    echo "NOT INSTALLED: prometheus. Tests of the metrics need it." >&2
fi
if [ ! -d "$here/target/node_modules/axe-core" ]; then
  mkdir -p "$here/target"
  npm install --silent --no-audit --no-fund --no-save --prefix "$here/target" kafkajs@2.2.4 playwright-core@1.66.1 axe-core@4.14.2 ||
    echo "NOT INSTALLED: KafkaJS, playwright-core, axe-core. Their tests need them." >&2
fi

[ "${1-}" != --ci ] || exit 0

# The clients of the schema registry, from npm and conda-forge. Debian's confluent-kafka is too old.
clients=$here/target/registry-clients
if [ ! -d "$clients/node_modules/@kafkajs/confluent-schema-registry" ]; then
  mkdir -p "$clients"
  npm install --silent --no-audit --no-fund --no-save --prefix "$clients" \
    @confluentinc/schemaregistry@1.10.1 @kafkajs/confluent-schema-registry@4.1.0 kafkajs@2.2.4 ||
    echo "NOT INSTALLED: the registry's clients for JavaScript. Their tests need them." >&2
fi
if [ ! -x "$clients/python/bin/python" ]; then
  command -v micromamba >/dev/null && micromamba create -y -q -p "$clients/python" -c conda-forge python-confluent-kafka=2.14.0 \
    attrs authlib cachetools certifi fastavro googleapis-common-protos httpx jsonschema orjson protobuf >/dev/null ||
    echo "NOT INSTALLED: confluent-kafka 2.14 for Python, which comes from conda-forge by micromamba. Its tests need it." >&2
fi

# An S3 server for the tests of backups, and rclone for their benchmark.
if [ ! -x "$here/target/object-stores/bin/weed" ]; then
  command -v micromamba >/dev/null && micromamba create -y -q -p "$here/target/object-stores" -c conda-forge seaweedfs=4.18 rclone >/dev/null ||
    echo "NOT INSTALLED: SeaweedFS and rclone, which come from conda-forge by micromamba. Tests of S3 need SeaweedFS." >&2
fi

{ command -v g++ >/dev/null && command -v make >/dev/null || install g++ make; } && "$here/src/test/librdkafka.sh" ||
  echo "NOT INSTALLED: librdkafka 2.16, which is compiled from an npm package. Tests of its share consumer need it." >&2
