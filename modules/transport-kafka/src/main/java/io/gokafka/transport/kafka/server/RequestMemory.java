package io.gokafka.transport.kafka.server;

import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The request memory shared by all connections. Callers block until enough is available, which applies backpressure to their peers.
 * Allocation is fair, so small requests cannot starve large ones.
 *
 * <p>At least half is reserved for requests that arrive quickly. A request that is large or on a slow link first needs a grant from
 * {@link SlowRequestMemory}, which manages the other half.
 *
 * <p>Thread-safe.
 */
final class RequestMemory {
    /** A request that takes longer than this to arrive is slow, and must not block others. */
    private static final Duration AT_ONCE = Duration.ofMillis(500);

    private final int half;
    private final Semaphore free;
    private final SlowRequestMemory slowMemory;

    /** Reports the memory handed out by {@link #free} in the heap accounting. */
    private final MemoryBudget budget;

    /**
     * @param nanos a clock like {@link System#nanoTime}
     */
    RequestMemory(int capacity, LongSupplier nanos) {
        half = capacity / 2;
        free = new Semaphore(capacity, true);
        slowMemory = new SlowRequestMemory(half, nanos);
        budget = MemoryAccount.HEAP.separate("kafka-requests", capacity);
    }

    /** Whether a request can get its memory without a grant. */
    boolean isAtOnce(long bytes, Duration expected) {
        return bytes <= half && expected.compareTo(AT_ONCE) <= 0;
    }

    /** Reserves bytes until they are released. */
    Share take(long bytes) throws InterruptedException {
        if (bytes > 0) { // a fair semaphore queues even for zero permits
            free.acquire((int) bytes);
        }
        return new Share((int) bytes, Optional.empty());
    }

    /**
     * Reserves bytes for a large or slow request once its turn comes. A request larger than half the capacity is charged half, so only one
     * is admitted at a time.
     *
     * @param expected how long the request will take to arrive
     * @param cutOff closes the request's connection; see {@link SlowRequestMemory#take}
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

    /** Whether any request is waiting for memory. */
    boolean isWanted() {
        return free.hasQueuedThreads();
    }

    /** For tests and status. */
    int available() {
        return free.availablePermits();
    }

    /** A reservation of memory. */
    final class Share implements AutoCloseable {
        private final int bytes;
        private final Optional<SlowRequestMemory.Grant> grant;
        private final AtomicBoolean released = new AtomicBoolean();

        private Share(int bytes, Optional<SlowRequestMemory.Grant> grant) {
            this.bytes = bytes;
            this.grant = grant;
            budget.add(bytes);
        }

        /** The number of bytes reserved. */
        int bytes() {
            return bytes;
        }

        /**
         * Marks the request as fully received. Another slow request may then proceed, unless this one is so large that it was only partly
         * charged.
         */
        void arrived() {
            grant.ifPresent(bytes < half ? SlowRequestMemory.Grant::close : SlowRequestMemory.Grant::arrived);
        }

        /** Releases the memory. Idempotent. */
        @Override
        public void close() {
            if (released.compareAndSet(false, true)) {
                budget.release(bytes);
                free.release(bytes);
                grant.ifPresent(SlowRequestMemory.Grant::close);
            }
        }
    }
}
