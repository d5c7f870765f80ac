/**
 * Applications as users write them, for {@code ./attack --workload pipeline}: a source connector for Kafka Connect that writes a
 * {@link io.gokafka.pipeline.Text}, and a Kafka Streams application that counts and joins it. They know nothing of gokafka.
 */
@NullMarked
package io.gokafka.pipeline;

import org.jspecify.annotations.NullMarked;
