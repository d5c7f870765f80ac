/**
 * The Java client. Start with {@link io.gokafka.client.GokafkaClient}.
 *
 * <p>The implementations of its interfaces are package-private. Read them from {@code BatchingProducer}, {@code DefaultConsumer},
 * {@code DefaultQueueConsumer} and {@code DefaultTransactionalProducer}, all of which reach the brokers through the package
 * {@code cluster}.
 */
@NullMarked
package io.gokafka.client;

import org.jspecify.annotations.NullMarked;
