package io.gokafka.transport.grpc.codec;

import java.time.Duration;

/** How long a broker should wait for the other replicas. */
final class Timeouts {
    /** The allowance for the round trip, in addition to the broker's own wait. */
    static final Duration GRACE = Duration.ofSeconds(5);

    static final Duration DEFAULT = Duration.ofSeconds(30);

    private Timeouts() {}

    /** Reads milliseconds, where 0 means the default. */
    static Duration read(long millis) {
        return read(millis, DEFAULT);
    }

    /** Reads milliseconds, where 0 means {@code byDefault}. */
    static Duration read(long millis, Duration byDefault) {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout_ms must be at least 1 (or 0 for the default), not " + millis);
        }
        return millis == 0 ? byDefault : Duration.ofMillis(millis);
    }
}
