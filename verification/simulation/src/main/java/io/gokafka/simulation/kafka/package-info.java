/** Simulated Kafka clients. The clients follow the retry rules of the Java client or of librdkafka, and note what they were told. */
@NullMarked
package io.gokafka.simulation.kafka;

import org.jspecify.annotations.NullMarked;
