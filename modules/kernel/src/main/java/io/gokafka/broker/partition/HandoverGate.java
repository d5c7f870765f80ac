package io.gokafka.broker.partition;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets work that only this leader can finish end before a planned handover, for a bounded time. A feature {@linkplain #add adds} its work, and begins
 * no new work while the gate {@linkplain #isClosing is closing}. The gate opens by itself when a handover fails or is given up.
 *
 * <p>Threading: safe for use by several threads. No method waits.
 */
public final class HandoverGate {
    /** A handover waits so long at most. */
    public static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** The gate stays closed so long after the last question. */
    private static final long LEASE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A hand-back that keeps failing closes the gate for its full wait only once in this time. */
    private static final long PERIOD_NANOS = Duration.ofSeconds(20).toNanos();

    private record Closing(long term, long since, long until) {}

    private final LongSupplier term;
    private final LongSupplier nanos;
    private final List<BooleanSupplier> work = new CopyOnWriteArrayList<>();
    private volatile Closing closing = new Closing(-1, 0, 0);
    private volatile boolean isClosedForGood;

    HandoverGate(LongSupplier term, LongSupplier nanos) {
        this.term = term;
        this.nanos = nanos;
    }

    /**
     * Makes handovers wait for some work.
     *
     * @param isBusy is also asked on the Raft group's thread, and must not wait
     */
    public void add(BooleanSupplier isBusy) {
        work.add(isBusy);
    }

    /** Undoes {@link #add}. */
    public void remove(BooleanSupplier isBusy) {
        work.remove(isBusy);
    }

    /** Whether a handover waits, or is about to happen. */
    public boolean isClosing() {
        Closing last = closing;
        return isClosedForGood || (last.term == term.getAsLong() && last.until - nanos.getAsLong() > 0);
    }

    /**
     * For a hand-back, about which the consensus plugin keeps asking. Closes the gate for a moment, and returns whether the handover may begin.
     */
    boolean mayPass(Duration atMost) {
        Closing last = closing;
        boolean isResting = !work.isEmpty()
                && !isClosing()
                && last.term == term.getAsLong()
                && last.until - last.since >= waitNanos(atMost) + LEASE_NANOS
                && nanos.getAsLong() - last.since < PERIOD_NANOS;
        return !isResting && close(atMost);
    }

    /** A gate that has been open meanwhile has let new work begin, so its wait starts again. */
    private boolean close(Duration atMost) {
        long now = nanos.getAsLong();
        long present = term.getAsLong();
        Closing last = closing;
        long since = last.term == present && last.until - now >= 0 ? last.since : now;
        long wait = waitNanos(atMost);
        closing = new Closing(present, since, since + Math.min(now - since, wait) + LEASE_NANOS);
        return now - since >= wait || !isBusy();
    }

    private static long waitNanos(Duration atMost) {
        return Math.min(atMost.toNanos(), LONGEST_WAIT.toNanos());
    }

    /** For the kernel, when the broker stops without a successor. */
    public void closeForGood() {
        isClosedForGood = true;
    }

    /** Whether some work has not ended. */
    public boolean isBusy() {
        return work.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    /** For the kernel: begins a handover when the work has ended, or after {@code atMost}. Returns the handover's outcome. */
    public CompletableFuture<Void> pass(Duration atMost, Supplier<CompletableFuture<Void>> handover) {
        if (close(atMost)) {
            return keepClosedDuring(handover);
        }
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        Thread.ofVirtual().name("handover-gate").start(() -> {
            try {
                do {
                    Thread.sleep(10);
                } while (!close(atMost));
                passed.complete(true);
            } catch (InterruptedException | RuntimeException e) {
                passed.completeExceptionally(e);
            }
        });
        return passed.thenCompose(_ -> keepClosedDuring(handover));
    }

    /** A successor that has to catch up may take longer than the lease. */
    private CompletableFuture<Void> keepClosedDuring(Supplier<CompletableFuture<Void>> handover) {
        Closing leased = closing;
        Closing extended = new Closing(leased.term, leased.since, leased.until + LONGEST_WAIT.toNanos());
        closing = extended;
        CompletableFuture<Void> outcome = handover.get();
        var _ = outcome.whenComplete((_, fault) -> {
            if (extended.equals(closing)) {
                closing = fault == null ? leased : new Closing(leased.term, leased.since, nanos.getAsLong() - 1);
            }
        });
        return outcome;
    }
}
