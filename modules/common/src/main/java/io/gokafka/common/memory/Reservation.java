package io.gokafka.common.memory;

import java.util.concurrent.atomic.AtomicLong;

/** Bytes held in a {@link MemoryBudget} until the reservation is closed. Thread-safe. */
public final class Reservation implements AutoCloseable {
    private final MemoryBudget budget;
    private final AtomicLong held;

    Reservation(MemoryBudget budget, long bytes) {
        this.budget = budget;
        this.held = new AtomicLong(bytes);
    }

    /** Releases all but this many bytes. */
    public void shrinkTo(long bytes) {
        long before = held.getAndAccumulate(bytes, Math::min);
        if (before > bytes) {
            budget.release(before - bytes);
        }
    }

    /** Releases all bytes. Further calls do nothing. */
    @Override
    public void close() {
        shrinkTo(0);
    }
}
