/**
 * Runs Apache Kafka's published tests against gokafka. {@link io.gokafka.kafkatests.Agent} makes Kafka's brokers stand for the brokers of a
 * gokafka cluster in the same JVM.
 */
@NullMarked
package io.gokafka.kafkatests;

import org.jspecify.annotations.NullMarked;
