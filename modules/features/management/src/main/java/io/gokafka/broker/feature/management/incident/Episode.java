package io.gokafka.broker.feature.management.incident;

import java.time.Duration;

/**
 * Decides when to log a bad state: once it has persisted, when its size changes significantly, and when it ends. A state that flaps within
 * seconds is one episode. Times come from {@link System#nanoTime}. Single-threaded.
 */
final class Episode {
    /** Longer than an election, so that an ordinary failover is not an episode. */
    static final Duration LASTING = Duration.ofSeconds(3);

    private static final Duration AFTER_GROWTH = Duration.ofSeconds(5);
    private static final Duration AFTER_CHANGE = Duration.ofMinutes(1);

    /** What to log. */
    enum Event {
        NONE,
        /** The state has begun, or its size has changed. */
        STATE,
        END
    }

    private boolean isBad;
    private long began;
    private long ended;
    private int peak;

    /** 0 until the episode has been logged. */
    private int loggedSize;

    private long loggedAt;

    /** @param size how many things are in the bad state now; 0 when all is well */
    Event observe(int size, long now) {
        return size > 0 ? bad(size, now) : well(now);
    }

    private Event bad(int size, long now) {
        if (!isBad && loggedSize == 0) {
            began = now;
            peak = 0;
        }
        isBad = true;
        peak = Math.max(peak, size);
        if (!isDue(size, now)) {
            return Event.NONE;
        }
        loggedSize = size;
        loggedAt = now;
        return Event.STATE;
    }

    private boolean isDue(int size, long now) {
        if (loggedSize == 0) {
            return now - began >= LASTING.toNanos();
        }
        Duration pause = size > loggedSize + loggedSize / 2 ? AFTER_GROWTH : AFTER_CHANGE;
        return size != loggedSize && now - loggedAt >= pause.toNanos();
    }

    private Event well(long now) {
        if (isBad) {
            isBad = false;
            ended = now;
        }
        if (loggedSize == 0 || now - ended < LASTING.toNanos()) {
            return Event.NONE;
        }
        loggedSize = 0;
        return Event.END;
    }

    /** How long the episode has lasted; for {@link Event#END}. */
    Duration length() {
        return Duration.ofNanos(ended - began);
    }

    /** The largest size in the episode. */
    int peak() {
        return peak;
    }
}
