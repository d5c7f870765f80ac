package io.gokafka.broker.feature.links.control;

import java.time.Duration;

/**
 * The pause between a link's periodic rounds. The first round for a new mirror topic finds no leaders and copies no offsets, while records
 * arrive immediately. So a round with missing offsets is retried soon, backing off for as long as they are missing. Not thread-safe.
 */
final class RoundBackoff {
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);

    private final Duration interval;
    private Duration next;
    private Duration afterLack = MIN_PAUSE;
    private int partitions;

    RoundBackoff(Duration interval) {
        this.interval = interval;
        this.next = interval;
    }

    Duration next() {
        return next;
    }

    /** New partitions reset the backoff, even if other offsets have been missing for longer. */
    void notePartitions(int count) {
        if (count > partitions) {
            afterLack = MIN_PAUSE;
        }
        partitions = count;
    }

    void afterWholeRound() {
        next = interval;
        afterLack = MIN_PAUSE;
    }

    void afterLackingRound() {
        next = afterLack.compareTo(interval) < 0 ? afterLack : interval;
        afterLack = next.multipliedBy(2);
    }
}
