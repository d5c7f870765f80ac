package io.gokafka.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A record that a {@link QueueConsumer} holds. No other member of the group gets the record until its lock ends. End each delivery with one of
 * {@link #accept}, {@link #release} and {@link #reject}; a delivery whose lock ends first counts as released.
 *
 * <p><b>Acknowledgements</b> do not block. They are sent at once, in batches. Their futures never fail: the {@link Receipt} says what
 * happened. A future need not be waited for, because {@link QueueConsumer#close} sends what is left.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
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

    /** How often the record has been delivered, 1 at first. The count may be too low after a change of the partition's leader. */
    int count();

    /** About how long the lock still holds; zero when it has ended. A confirmed {@link #renew} extends it. */
    Duration lockLeft();

    /** Whether {@link #accept}, {@link #release} or {@link #reject} was called. */
    boolean isAcknowledged();

    /**
     * The record was processed.
     *
     * @throws IllegalStateException when the delivery {@linkplain #isAcknowledged is acknowledged} already
     */
    CompletableFuture<Receipt> accept();

    /**
     * The record was not processed. It comes again after the group's {@code share.retry.backoff.ms}, or is dead if it has used up its deliveries.
     *
     * @throws IllegalStateException when the delivery {@linkplain #isAcknowledged is acknowledged} already
     */
    CompletableFuture<Receipt> release();

    /**
     * The record cannot be processed. It goes to the group's dead-letter topic; without such a topic the group skips it.
     *
     * @throws IllegalStateException when the delivery {@linkplain #isAcknowledged is acknowledged} already
     */
    CompletableFuture<Receipt> reject();

    /** The work needs more time: the lock begins anew. Refused once the delivery is acknowledged, so a timer may call this at any time. */
    CompletableFuture<Receipt> renew();
}
