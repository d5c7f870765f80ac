package io.gokafka.client.cluster;

import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff up to a limit, with jitter so that clients do not all retry at the same moment.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
public final class Backoff {
    private final long min;
    private final long max;
    private final RandomGenerator random;

    /** Creates a backoff between two bounds. */
    public Backoff(Duration min, Duration max, RandomGenerator random) {
        this.min = Deadline.nanosOf(min);
        this.max = Deadline.nanosOf(max);
        this.random = random;
    }

    /** The nanoseconds to pause after this many consecutive failures (1 or more), between half and all of the full backoff. */
    public long nanosAfter(int failures) {
        int doublings = Math.clamp(failures - 1L, 0, 30);
        long full = min > max >> doublings ? max : min << doublings;
        synchronized (random) {
            return full / 2 + random.nextLong(full / 2 + 1);
        }
    }
}
