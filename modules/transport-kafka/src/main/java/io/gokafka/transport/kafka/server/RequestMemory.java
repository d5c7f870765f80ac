package io.gokafka.transport.kafka.server;

import io.gokafka.api.memory.MemoryAccount;
import io.gokafka.api.memory.MemoryBudget;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Memory that all connections share. Whoever takes some waits while there is not enough, which slows its peer down. Fair, so that
 * large requests are not passed by small ones for ever.
 *
 * <p>At least half of it is for requests that come at once: one that is large, or that a slow link brings, needs a grant of {@link SlowRequestMemory}
 * first, which have the other half.
 *
 * <p>Safe for use by several threads.
 */
final class RequestMemory {
    /** A request that takes longer to arrive is slow: it must not keep others waiting. */
    private static final Duration AT_ONCE = Duration.ofMillis(500);

    private final int half;
    private final Semaphore free;
    private final SlowRequestMemory slowMemory;

    /** Shows in the account of the heap what {@link #free} has given out. */
    private final MemoryBudget budget;

    /** @param nanos as {@link System#nanoTime} */
    RequestMemory(int capacity, LongSupplier nanos) {
        half = capacity / 2;
        free = new Semaphore(capacity, true);
        slowMemory = new SlowRequestMemory(half, nanos);
        budget = MemoryAccount.HEAP.separate("kafka-requests", capacity);
    }

    /** Whether a request can have its memory without a grant. */
    boolean isAtOnce(long bytes, Duration expected) {
        return bytes <= half && expected.compareTo(AT_ONCE) <= 0;
    }

    /** Takes bytes until they are released. */
    Share take(long bytes) throws InterruptedException {
        if (bytes > 0) { // a fair semaphore makes one wait for nothing, too
            free.acquire((int) bytes);
        }
        return new Share((int) bytes, Optional.empty());
    }

    /**
     * Takes bytes for a request that is large or comes slowly, once it is its turn. What is larger than half of all takes half, so there is
     * one such at a time.
     *
     * @param expected how long it will take to arrive
     * @param cutOff ends the request's connection, as {@link SlowRequestMemory#take} says
     */
    Share takeInTurn(long bytes, Duration expected, Runnable cutOff) throws InterruptedException {
        int share = (int) Math.min(bytes, half);
        SlowRequestMemory.Grant grant = slowMemory.take(share, expected, cutOff);
        try {
            free.acquire(share);
            return new Share(share, Optional.of(grant));
        } catch (InterruptedException e) {
            grant.close();
            throw e;
        }
    }

    /** Whether somebody waits for memory that others have. */
    boolean isWanted() {
        return free.hasQueuedThreads();
    }

    /** For tests and status. */
    int available() {
        return free.availablePermits();
    }

    /** Bytes that were taken. */
    final class Share implements AutoCloseable {
        private final int bytes;
        private final Optional<SlowRequestMemory.Grant> grant;
        private final AtomicBoolean released = new AtomicBoolean();

        private Share(int bytes, Optional<SlowRequestMemory.Grant> grant) {
            this.bytes = bytes;
            this.grant = grant;
            budget.add(bytes);
        }

        /** How many. */
        int bytes() {
            return bytes;
        }

        /** The request is complete: another slow one may have its turn, unless this one is so large that its memory counts in part only. */
        void arrived() {
            grant.ifPresent(bytes < half ? SlowRequestMemory.Grant::close : SlowRequestMemory.Grant::arrived);
        }

        /** Gives them back, once. */
        @Override
        public void close() {
            if (released.compareAndSet(false, true)) {
                budget.giveBack(bytes);
                free.release(bytes);
                grant.ifPresent(SlowRequestMemory.Grant::close);
            }
        }
    }
}
