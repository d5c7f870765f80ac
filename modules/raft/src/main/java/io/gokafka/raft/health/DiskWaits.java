package io.gokafka.raft.health;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The longest wait for this broker's disk in each of the last seconds.
 *
 * <p><b>Threading.</b> One thread adds; any thread reads. Nothing waits.
 */
final class DiskWaits {
    /** A sync that takes this long is slow. */
    static final int SLOW_MILLIS = 500;

    private static final int SECONDS = 7;

    private final int[] longest = new int[SECONDS];
    private int slot;
    private long second;
    private volatile int median;
    private volatile int peak;

    void add(Duration wait, long nanos) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanos);
        if (now != second) {
            second = now;
            slot = (slot + 1) % SECONDS;
            longest[slot] = 0;
        }
        longest[slot] = Math.clamp(wait.toMillis(), longest[slot], Integer.MAX_VALUE);
        int[] sorted = longest.clone();
        Arrays.sort(sorted);
        median = sorted[SECONDS / 2];
        peak = sorted[SECONDS - 1];
    }

    /** The wait that most of the last seconds have reached. A single slow sync does not count. */
    int lastingMillis() {
        return median;
    }

    /** Whether any sync of the last seconds was slow. */
    boolean wasSlow() {
        return peak >= SLOW_MILLIS;
    }
}
