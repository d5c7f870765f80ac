package io.gokafka.common.port;

import io.gokafka.api.config.HeapScale;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The allowance on one port for users with no permissions. None of their requests can succeed, so they get only what a client needs to
 * discover that. Thread-safe.
 */
final class UnprivilegedAllowance {
    /** The total bytes that all such users' open connections may have sent, which bounds the memory of their unfinished requests. */
    static final long MAX_BYTES = Math.min(16 << 20, HeapScale.HEAP.scale(64 << 20));

    static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /** 100 requests per second. */
    private static final long NANOS_PER_REQUEST = 10_000_000;

    /** 1 MB per second. */
    private static final long NANOS_PER_BYTE = 1000;

    /** A user waits this many times as long as its request took, so each queue uses at most 2% of a processor. */
    private static final int WAIT_PER_WORK = 50;

    /** A small request is slow only by chance, such as in a cold JVM, so a few slow ones must not make anyone wait. */
    private static final long SMALL_CHARGE_NANOS = Duration.ofSeconds(2).toNanos();

    /** An idle user may spend this much time's allowance in a burst. */
    private static final long BURST_NANOS = Duration.ofSeconds(8).toNanos();

    private static final int SMALL_BYTES = 4 << 10;

    /** Small requests do not wait for large ones. */
    private record Queue(String user, boolean isSmall) {}

    /** The time until which the allowance is spent. */
    private final Map<Queue, Long> spentUntil = new HashMap<>();

    private final Map<ConnectionSlot, Long> sent = new HashMap<>();
    private long sentByAll;

    /** Spends the allowance for a request. Returns how long the request must wait, in nanoseconds; empty if that is too long. */
    synchronized OptionalLong reserve(String user, long bytes, long now) {
        Queue queue = new Queue(user, bytes <= SMALL_BYTES);
        long wait = Math.max(0, spentUntil.getOrDefault(queue, now) - now - BURST_NANOS);
        if (wait > MAX_WAIT.toNanos()) {
            return OptionalLong.empty();
        }
        spend(queue, NANOS_PER_REQUEST + bytes * NANOS_PER_BYTE, now);
        return OptionalLong.of(wait);
    }

    /** Spends the allowance for the time that a request has taken. */
    synchronized void charge(String user, long bytes, long workNanos, long now) {
        Queue queue = new Queue(user, bytes <= SMALL_BYTES);
        long cap = queue.isSmall() ? SMALL_CHARGE_NANOS : BURST_NANOS;
        spend(queue, Math.min(cap, workNanos * WAIT_PER_WORK), now);
    }

    private void spend(Queue queue, long nanos, long now) {
        spentUntil.put(queue, now + Math.max(0, spentUntil.getOrDefault(queue, now) - now) + nanos);
    }

    /** Counts received bytes. If the total is too high, returns the connection to close, which is the one that has sent the most. */
    synchronized Optional<ConnectionSlot> received(ConnectionSlot connection, long bytes) {
        if (connection.stage() == ConnectionSlot.Stage.CLOSED) {
            return Optional.empty();
        }
        sent.merge(connection, bytes, Long::sum);
        sentByAll += bytes;
        if (sentByAll <= MAX_BYTES) {
            return Optional.empty();
        }
        ConnectionSlot heaviest =
                Collections.max(sent.entrySet(), Map.Entry.comparingByValue()).getKey();
        forget(heaviest);
        return Optional.of(heaviest);
    }

    synchronized void forget(ConnectionSlot connection) {
        Long bytes = sent.remove(connection);
        sentByAll -= bytes == null ? 0 : bytes;
    }

    synchronized void forgetQuietUsers(long now) {
        spentUntil.values().removeIf(until -> until - now <= 0);
    }
}
