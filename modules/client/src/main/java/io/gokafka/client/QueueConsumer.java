package io.gokafka.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A worker of a queue: a member of a share group, which hands each record to one of its members at a time. The consumer joins the group, sends
 * heartbeats and follows leaders by itself. It takes records from the brokers only while a thread waits for some. When no thread has
 * waited for a heartbeat interval (5 s by default), the consumer leaves its partitions to the other members until the next {@link #receive}.
 *
 * <p><b>Delivery.</b> Each record is delivered at least once, until it is accepted or dead. The order is not kept, unless the group has
 * {@code share.ordering.mode=key}. Such an ordered queue delivers a record only after the earlier records of its key and partition are accepted or
 * dead. So acknowledge a record only when its work is over, and {@linkplain Delivery#renew renew} the lock of long work.
 *
 * <p><b>Threading.</b> Safe for use by several threads: to work on ten records at a time, call {@link #process} on ten threads.
 *
 * <p><b>Failures.</b> Brokers that fail, and leaders that move, are retried silently. When nothing has worked for the operation timeout, receiving
 * throws {@link OperationTimeoutException}. What retrying cannot help is thrown as {@link io.gokafka.api.request.RequestException}. The consumer
 * can be used again after both. A blocking call whose thread is interrupted throws {@link java.util.concurrent.CancellationException}, and
 * leaves the thread's interrupt flag set.
 *
 * {@snippet :
 * void work(GokafkaClient client) {
 *     try (QueueConsumer worker = client.queueConsumer(QueueConfig.of("billing", "orders"))) {
 *         worker.process(delivery -> System.out.println(delivery.record().valueText()));
 *     }
 * }
 * }
 */
public interface QueueConsumer extends AutoCloseable {
    /**
     * Returns records as soon as there are any. Returns none when the time is up, or after {@link #stop}. The locks of all records run at once, so ask
     * only for as many as can be processed within one lock.
     *
     * @param maxRecords 1 or more
     * @param timeout more than 0; it includes the way to the broker and back
     */
    List<Delivery> receive(int maxRecords, Duration timeout);

    /** The same for one record. */
    default Optional<Delivery> receive(Duration timeout) {
        return receive(1, timeout).stream().findFirst();
    }

    /**
     * Hands one record after the other to a handler, on this thread, until {@link #stop} or {@link #close}. A record is accepted when the handler
     * returns, unless the handler has acknowledged it. When the handler throws a {@link RuntimeException}, the exception is logged and the record
     * is released. An outage of the cluster is logged, and waited out. A batch that cannot be read is logged, and its records are released.
     *
     * @throws io.gokafka.api.request.RequestException when retrying does not help, as when a right is missing
     */
    void process(Consumer<Delivery> handler);

    /** Receives no further records: {@link #receive} returns at once, and {@link #process} after its current record. Acknowledgements still work. */
    void stop();

    /**
     * Stops, sends the acknowledgements that are left, and leaves the group; takes a few seconds at most. Records that are not acknowledged are
     * released, and count as delivered. Further calls do nothing.
     *
     * <p>Handlers of {@link #process} on other threads get up to 5 s to end. If a handler still works then, an ordered queue keeps this consumer's
     * records until their locks end. End the work on records from {@link #receive} before closing, because their keys go to other workers at once.
     */
    @Override
    void close();
}
