/**
 * Kafka-compatible brokers for tests, without Docker; start with {@link io.gokafka.test.GokafkaBroker}. The library needs Java 17 or newer,
 * and adds only its own classes to the class path.
 */
@NullMarked
package io.gokafka.test;

import org.jspecify.annotations.NullMarked;
