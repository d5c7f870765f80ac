package io.gokafka.api.memory;

import java.util.concurrent.atomic.AtomicLong;

/** Bytes of a {@link MemoryBudget}, until the reservation is closed. Safe for use by several threads. */
public final class Reservation implements AutoCloseable {
    private final MemoryBudget budget;
    private final AtomicLong held;

    Reservation(MemoryBudget budget, long bytes) {
        this.budget = budget;
        this.held = new AtomicLong(bytes);
    }

    /** Gives back all but so many bytes. */
    public void shrinkTo(long bytes) {
        long before = held.getAndAccumulate(bytes, Math::min);
        if (before > bytes) {
            budget.giveBack(before - bytes);
        }
    }

    /** Gives all bytes back; further calls do nothing. */
    @Override
    public void close() {
        shrinkTo(0);
    }
}
