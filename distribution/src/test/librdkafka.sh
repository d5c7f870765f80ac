#!/usr/bin/env bash
# Builds a librdkafka with a share consumer, into distribution/target/librdkafka. Debian's and conda-forge's are older than 2.15, so the
# source comes from Confluent's npm package. Needs npm, gcc, g++ and make, and takes half a minute.
set -euo pipefail
package=@confluentinc/kafka-javascript@1.11.1 # has librdkafka 2.16.0
out=$(cd "$(dirname "$0")/../.." && pwd -P)/target/librdkafka
[ "$(cat "$out/package" 2>/dev/null)" != $package ] || exit 0

rm -rf "$out"
mkdir -p "$out/build" "$out/include/librdkafka" "$out/lib"
cd "$out/build"
tar xzf "$(npm pack --silent $package)" --strip-components=3 package/deps/librdkafka
# The tests need neither speed, nor TLS, nor codecs from other libraries.
{
  ./configure --no-download --disable-optimization --disable-debug-symbols \
    --disable-ssl --disable-gssapi --disable-curl --disable-zlib --disable-zstd --disable-lz4-ext &&
    nice make -j2 -C src librdkafka.a
} >../build.log 2>&1 || { tail -n 20 ../build.log >&2; exit 1; }
cp src/rdkafka.h ../include/librdkafka/
cp src/librdkafka.a ../lib/
cd ..
rm -rf build
echo $package >package
