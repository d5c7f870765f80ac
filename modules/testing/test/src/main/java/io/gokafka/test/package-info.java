/**
 * Kafka-compatible brokers for tests, without Docker; start at {@link io.gokafka.test.GokafkaBroker}. The library needs Java 17 or newer, and
 * adds no class but its own to the class path.
 */
@NullMarked
package io.gokafka.test;

import org.jspecify.annotations.NullMarked;
