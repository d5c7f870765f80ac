/**
 * Runs Apache Kafka's published tests against gokafka. {@link io.gokafka.kafkatests.Agent} makes Kafka's brokers stand
 * for the brokers of a gokafka cluster in the same JVM.
 *
 * <p>Each test gets a fresh cluster of the same size, whose node ids count from 0. Comparisons for equality ignore the
 * wording of error messages, and the heartbeat interval within a response. The default throttle of reassignments is
 * hidden, and share fetches are not paced. Tests of tiered storage get large records in place of tiny segments. For the tests of ACLs, a proxy logs each
 * plaintext connection in by SCRAM.
 */
@NullMarked
package io.gokafka.kafkatests;

import org.jspecify.annotations.NullMarked;
