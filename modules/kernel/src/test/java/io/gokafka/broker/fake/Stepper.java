package io.gokafka.broker.fake;

import io.gokafka.broker.thread.Loop;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Runs loops on the test's thread, and only when the test says so. After {@link #settle} the loops have seen everything that the test did, so the
 * test can also assert what did <em>not</em> happen.
 */
public final class Stepper implements Loop.Driver {
    private static final int MAX_ROUNDS = 10_000;

    private final List<Loop> loops = new CopyOnWriteArrayList<>();

    @Override
    public void drive(Loop loop) {
        loops.add(loop);
    }

    /** Steps all loops until none of them has work. */
    public void settle() {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            if (!stepEach()) {
                return;
            }
        }
        throw new AssertionError("the loops still wake each other after " + MAX_ROUNDS + " rounds");
    }

    /** Settles until a condition holds, for conditions that also depend on other threads. */
    public void until(String what, BooleanSupplier condition) {
        Await.until(what, () -> {
            settle();
            return condition.getAsBoolean();
        });
    }

    /** Settles until a future is complete, and returns its result. */
    public <T> T result(CompletableFuture<T> future) {
        until("the future is complete", future::isDone);
        return Await.result(future);
    }

    private boolean stepEach() {
        boolean hadWork = false;
        try {
            for (Loop loop : loops) {
                hadWork |= loop.step();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
        return hadWork;
    }
}
