/** Runs Kafka Connect and Kafka Streams as processes, disturbs them, and compares their output with the right one. */
@NullMarked
package io.gokafka.harness.pipeline;

import org.jspecify.annotations.NullMarked;
