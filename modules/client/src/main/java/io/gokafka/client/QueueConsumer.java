package io.gokafka.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A queue worker: a member of a share group, which delivers each record to one of its members at a time. The consumer joins the group,
 * sends heartbeats and follows leader changes automatically. It acquires records only while a thread is waiting for them. If no thread has
 * waited for a heartbeat interval (5 s by default), it yields its partitions to the other members until the next {@link #receive}.
 *
 * <p><b>Delivery.</b> Each record is delivered at least once, until it is accepted or dead. Order is not preserved unless the group has
 * {@code share.ordering.mode=key}. Such an ordered queue delivers a record only after the earlier records with its key in its partition are
 * accepted or dead, so acknowledge a record only once its work is done, and {@linkplain Delivery#renew renew} the lock during long work.
 *
 * <p><b>Threading.</b> Thread-safe. To work on ten records at a time, call {@link #process} on ten threads.
 *
 * <p><b>Failures.</b> Broker failures and leader changes are retried silently. If nothing succeeds for the operation timeout, receiving
 * throws {@link OperationTimeoutException}. Non-retriable errors are thrown as {@link io.gokafka.api.request.RequestException}. The
 * consumer remains usable after either. A blocking call whose thread is interrupted throws {@link
 * java.util.concurrent.CancellationException} and leaves the interrupt flag set.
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
     * Returns records as soon as any are available, or an empty list after the timeout or {@link #stop}. All of their locks run
     * concurrently, so ask for only as many as you can process within one lock duration.
     *
     * @param maxRecords 1 or more
     * @param timeout greater than 0, including the round trip to the broker
     */
    List<Delivery> receive(int maxRecords, Duration timeout);

    /** Like {@link #receive(int, Duration)}, for one record. */
    default Optional<Delivery> receive(Duration timeout) {
        return receive(1, timeout).stream().findFirst();
    }

    /**
     * Passes records to a handler one at a time on this thread, until {@link #stop} or {@link #close}. A record is accepted when the
     * handler returns, unless the handler has already acknowledged it. If the handler throws a {@link RuntimeException}, it is logged and
     * the record is released. A cluster outage is logged and waited out. An unreadable batch is logged, and its records are released.
     *
     * @throws io.gokafka.api.request.RequestException for a non-retriable error, such as a missing permission
     */
    void process(Consumer<Delivery> handler);

    /**
     * Stops receiving records: {@link #receive} returns immediately, and {@link #process} after its current record. Acknowledgements still
     * work.
     */
    void stop();

    /**
     * Stops, sends the remaining acknowledgements and leaves the group, within a few seconds at most. Unacknowledged records are released,
     * and count as delivered. Further calls do nothing.
     *
     * <p>{@link #process} handlers on other threads get up to 5 s to finish. If one is still running after that, an ordered queue keeps
     * this consumer's records locked until the locks expire. Finish working on records from {@link #receive} before closing, because their
     * keys pass to other workers immediately.
     */
    @Override
    void close();
}
