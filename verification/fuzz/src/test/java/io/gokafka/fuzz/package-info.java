/**
 * A seeded fuzzer for parsers. {@link io.gokafka.fuzz.Fuzz} is where a test begins.
 *
 * <p>The parsers, by what reads with them:
 *
 * <ul>
 *   <li>the Kafka and gRPC ports: frames, every version of every request, record batches with each codec, the consumer
 *       protocol, regular expressions, SCRAM, PLAIN, OAUTHBEARER, {@code Authorization}
 *   <li>brokers, from each other: Raft messages, control batches, the records and snapshots of the metadata, the
 *       coordinators and the partitions
 *   <li>the storage: journal frames, segments, indexes, manifests, votes; the shared log's checkpoint and entries;
 *       RocksDB's manifest and our values in RocksDB
 *   <li>the configuration: settings and their file, {@code broker.properties}, Kafka's properties, PEM, DER, initial
 *       users
 *   <li>the command line: templates, start positions, lines of records
 * </ul>
 *
 * <p>A test also fails when its parser accepts less than 2% of the inputs: the mutations would not get inside the
 * parser. {@code FuzzerTest} shows that each rule finds its fault.
 *
 * <p>The tests do not use Jazzer. The formats are small and have writers, so mutations of valid samples get deep
 * without coverage feedback. Our fuzzer needs no agent or native library, gives the same inputs in each CI run, and
 * measures the memory and CPU time of each input. It does not guess magic values, so a new kind of record needs a
 * sample. It does not measure native memory, or work on other threads.
 */
@NullMarked
package io.gokafka.fuzz;

import org.jspecify.annotations.NullMarked;
