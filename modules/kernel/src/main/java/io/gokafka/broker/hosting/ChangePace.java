package io.gokafka.broker.hosting;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Paces the planned changes of the groups that this broker leads. Each change holds an election, during which
 * the group's writes wait. A few elections take milliseconds, but hundreds at once take seconds each.
 *
 * <p>A change has a slot until the change ends, or until the slot times out. So a long copy or a slow disk does not hold up the other changes.
 *
 * <p>Threading: safe for use by several threads. Each slot in use is a virtual thread.
 */
public final class ChangePace {
    /** For each kind of handover, and again for the other changes. */
    static final int SLOTS = 4;

    /** All prompt handovers begin within this time, however many are queued. */
    private static final Duration PROMPT_WITHIN = Duration.ofSeconds(2);

    /** What a change does. */
    public enum Kind {
        /** Takes the leadership or the preference from a broker that must not lead. */
        HANDOVER,
        /** A handover that cannot wait for a backup or for a long queue, as when the broker stops or its disk is full. */
        PROMPT_HANDOVER,
        /** A step of a reassignment. */
        MOVE,
        /** A move of a group that lacks a voter. Goes before the other moves. */
        REPAIR
    }

    private record Change(Supplier<CompletableFuture<Void>> start, CompletableFuture<Void> done) {}

    private static final class Lane {
        final Duration slotTimeout;
        final Deque<Change> urgent = new ArrayDeque<>();
        final Deque<Change> others = new ArrayDeque<>();
        int threads;
        /** The longest queue since the lane was idle. */
        volatile int peak;

        Lane(Duration slotTimeout) {
            this.slotTimeout = slotTimeout;
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Lane handovers;
    private final Lane prompt;
    private final Lane moves;
    private int running;
    private boolean isClosed;
    private volatile long pausedUntil = System.nanoTime();

    /** However slow the broker is, 100 handovers and 4 moves begin in each second. */
    ChangePace() {
        this(Duration.ofMillis(40), Duration.ofSeconds(1));
    }

    ChangePace(Duration handoverTimeout, Duration moveTimeout) {
        handovers = new Lane(handoverTimeout);
        prompt = new Lane(handoverTimeout);
        moves = new Lane(moveTimeout);
    }

    /**
     * Queues a change, and returns its outcome. A caller queues one change for a group at a time, which bounds the queue.
     *
     * @param start begins the change if the change is still wanted; must not block
     */
    public CompletableFuture<Void> submit(Kind kind, Supplier<CompletableFuture<Void>> start) {
        Change change = new Change(start, new CompletableFuture<>());
        Lane lane = switch (kind) {
            case HANDOVER -> handovers;
            case PROMPT_HANDOVER -> prompt;
            case MOVE, REPAIR -> moves;
        };
        update(() -> {
            (kind == Kind.REPAIR ? lane.urgent : lane.others).add(change);
            lane.peak = Math.max(lane.threads == 0 ? 0 : lane.peak, lane.others.size());
            if (lane.threads < SLOTS) {
                lane.threads++;
                Thread.ofVirtual().name("change-pace").start(() -> work(lane));
            }
        });
        return change.done();
    }

    /** Begins no change but prompt handovers until {@link #resume}, or until the time is up. Returns when no change has a slot. */
    public void pause(Duration atMost) throws InterruptedException {
        lock.lock();
        try {
            pausedUntil = System.nanoTime() + atMost.toNanos();
            while (running > 0 && isPaused()) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends the pause. */
    public void resume() {
        update(() -> pausedUntil = System.nanoTime());
    }

    boolean isPaused() {
        return pausedUntil - System.nanoTime() > 0;
    }

    private void work(Lane lane) {
        try {
            for (Change change = take(lane); change != null; change = take(lane)) {
                run(change, slotTimeout(lane));
                update(() -> running--);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration slotTimeout(Lane lane) {
        Duration share = PROMPT_WITHIN.multipliedBy(SLOTS).dividedBy(Math.max(1, lane.peak));
        return lane.equals(prompt) && share.compareTo(lane.slotTimeout) < 0 ? share : lane.slotTimeout;
    }

    private @Nullable Change take(Lane lane) throws InterruptedException {
        lock.lock();
        try {
            while (isPaused() && !isClosed && !lane.equals(prompt)) {
                var _ = changed.awaitNanos(pausedUntil - System.nanoTime());
            }
            Change next = isClosed ? null : (lane.urgent.isEmpty() ? lane.others : lane.urgent).poll();
            if (next == null) {
                lane.threads--;
            } else {
                running++;
            }
            return next;
        } finally {
            lock.unlock();
        }
    }

    private static void run(Change change, Duration slotTimeout) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        var _ = CompletableFuture.completedFuture(change.start())
                .thenCompose(Supplier::get)
                .whenComplete((_, fault) -> {
                    var _ = fault == null
                            ? change.done().complete(null)
                            : change.done().completeExceptionally(fault);
                    ended.countDown();
                });
        var _ = ended.await(slotTimeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void update(Runnable action) {
        lock.lock();
        try {
            action.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The queued changes never begin. */
    void close() {
        update(() -> isClosed = true);
    }
}
