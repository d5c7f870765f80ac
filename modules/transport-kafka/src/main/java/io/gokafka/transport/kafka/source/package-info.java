/**
 * The source {@code kafka}: reads Apache Kafka from 2.8 on, or gokafka, for a link.
 *
 * <p>Kafka's consumer hides batches and markers, so this package sends the requests itself, over blocking sockets. {@code ReadRequest} lists all
 * requests that can be sent; none changes the source.
 */
@NullMarked
package io.gokafka.transport.kafka.source;

import org.jspecify.annotations.NullMarked;
