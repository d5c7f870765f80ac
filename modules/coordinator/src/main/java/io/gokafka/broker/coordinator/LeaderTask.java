package io.gokafka.broker.coordinator;

import io.gokafka.broker.state.StateOperations;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The work of a {@linkplain Coordinator#tick tick}. The work runs only on a leader that has replayed its log, and only once at a time, so a slow log
 * does not make ticks pile up.
 *
 * <p>The leader is not confirmed. The work finds its keys with {@link StateOperations#readUnconfirmed}, and checks each key again in the decision that
 * changes the key.
 *
 * <p>Threading: safe for use by several threads; does not block.
 */
public final class LeaderTask {
    private final StateOperations<?> operations;
    private final Supplier<CompletableFuture<Void>> work;
    private final Consumer<Throwable> onFailure;

    /** Identifies the run under way, so that the end of an abandoned run is not taken for the end of a later one. */
    private final AtomicReference<@Nullable Object> running = new AtomicReference<>();

    /**
     * A task that is not running.
     *
     * @param work starts one run, and must not block
     * @param onFailure gets the cause of a failed run; the next tick runs the work again
     */
    public LeaderTask(
            StateOperations<?> operations, Supplier<CompletableFuture<Void>> work, Consumer<Throwable> onFailure) {
        this.operations = operations;
        this.work = work;
        this.onFailure = onFailure;
    }

    /**
     * Starts a run, unless one is under way or this replica is no ready leader.
     *
     * @return completes when the new run has ended, or at once when none was started; never with a failure
     */
    public CompletableFuture<Void> run() {
        Object run = new Object();
        if (!operations.isLeaderReady() || !running.compareAndSet(null, run)) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get) // work that throws is a failed run too
                .handle((_, failure) -> {
                    running.compareAndSet(run, null);
                    if (failure != null) {
                        onFailure.accept(CoordinatorErrors.cause(failure));
                    }
                    return null;
                });
    }

    /** Lets the next run start without waiting for the run under way; for a change of leadership. */
    public void abandon() {
        running.set(null);
    }
}
