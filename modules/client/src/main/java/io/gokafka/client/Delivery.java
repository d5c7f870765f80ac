package io.gokafka.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A record that a {@link QueueConsumer} has acquired. No other member of the group gets it until its lock expires. Finish each delivery
 * with {@link #accept}, {@link #release} or {@link #reject}; if the lock expires first, the record counts as released.
 *
 * <p><b>Acknowledgements</b> do not block, and are sent immediately in batches. Their futures never fail, because the {@link Receipt}
 * reports the outcome. There is no need to wait for them, since {@link QueueConsumer#close} sends any that remain.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * void handle(Delivery delivery) {
 *     if (delivery.record().value() == null) {
 *         delivery.reject(); // no further try will help
 *         return;
 *     }
 *     System.out.println("try " + delivery.count() + ": " + delivery.record().valueText());
 *     delivery.accept();
 * }
 * }
 */
public interface Delivery {
    /** The record. */
    ConsumerRecord record();

    /** The number of times that the record has been delivered, starting at 1. It may be too low after a leader change. */
    int count();

    /** Roughly how long the lock has left; zero once it has expired. A confirmed {@link #renew} extends it. */
    Duration lockLeft();

    /** Whether {@link #accept}, {@link #release} or {@link #reject} was called. */
    boolean isAcknowledged();

    /**
     * Acknowledges that the record was processed.
     *
     * @throws IllegalStateException if the delivery is already {@linkplain #isAcknowledged acknowledged}
     */
    CompletableFuture<Receipt> accept();

    /**
     * Releases an unprocessed record. It is redelivered after the group's {@code share.retry.backoff.ms}, or is dead if it has reached the
     * delivery limit.
     *
     * @throws IllegalStateException if the delivery is already {@linkplain #isAcknowledged acknowledged}
     */
    CompletableFuture<Receipt> release();

    /**
     * Rejects a record that cannot be processed. It goes to the group's dead-letter topic, or is skipped if there is none.
     *
     * @throws IllegalStateException if the delivery is already {@linkplain #isAcknowledged acknowledged}
     */
    CompletableFuture<Receipt> reject();

    /**
     * Restarts the lock's timeout, for work that needs more time. Once the delivery is acknowledged, this returns a refused receipt rather
     * than throwing, so a timer may call it at any time.
     */
    CompletableFuture<Receipt> renew();
}
