package io.gokafka.client;

import java.util.concurrent.CompletableFuture;

/**
 * Sends records in batches to the leaders of their partitions.
 *
 * <p><b>Ordering and duplicates.</b> The records that one thread sends to one partition are appended in order and exactly once, whatever
 * fails along the way: a batch whose outcome is unknown is resent with the same sequence numbers, and no later batch overtakes it. If a
 * future fails with {@link OperationTimeoutException}, its record may still be in the log.
 *
 * <p><b>Threading.</b> Thread-safe. Futures complete on the producer's own threads, so dependent actions must not block, which includes
 * sending while the buffer is full.
 *
 * {@snippet :
 * void load(GokafkaClient client, List<String> lines) {
 *     try (Producer producer = client.producer(ProducerConfig.defaults())) {
 *         for (String line : lines) {
 *             producer.send(ProducerRecord.of("lines", line)).whenComplete((sent, failure) -> {
 *                 if (failure != null) {
 *                     System.err.println("not sent: " + failure.getMessage());
 *                 }
 *             });
 *         }
 *         producer.flush();
 *     }
 * }
 * }
 */
public interface Producer extends AutoCloseable {
    /**
     * Queues a record to be sent with its batch. Blocks for up to the delivery timeout while the buffer is full, and for up to the
     * operation timeout to get a topic's metadata on first use.
     *
     * @return the record's position once it is acknowledged. It fails with {@link io.gokafka.api.request.RequestException} if a broker
     *     rejects the record, or with {@link OperationTimeoutException} if the delivery timeout expires
     * @throws IllegalStateException if the producer is closed
     * @throws java.util.concurrent.CancellationException if the thread is interrupted while blocked, in which case the record is not sent
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord record);

    /**
     * Sends lingering batches immediately, and waits up to the delivery timeout for the futures of all earlier records to complete. It does
     * not wait when called from a callback of such a future, since that would deadlock.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; the records are still sent
     */
    void flush();

    /** Sends the remaining records, like {@link #flush}, and closes the producer. Further calls do nothing. */
    @Override
    void close();
}
