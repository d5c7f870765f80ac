/** Measures the workers of queues: Kafka's against another image, and HTTP workers against RabbitMQ's and Kafka's. */
@NullMarked
package io.gokafka.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
