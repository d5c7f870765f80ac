package io.gokafka.broker.coordinator;

import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A coordinator's decision: the records to append, and what to do once the decision is final. A decision is final when its records have
 * been committed and replayed or, if it has no records, when a majority has confirmed the leader.
 *
 * <p>Creating a result has no side effects. A {@link Decider} executes it, so an action attached to the result cannot run before the
 * commit.
 *
 * <p>Threading: immutable. Actions may run on the state's thread and must not block.
 *
 * @param <T> the response type
 */
public final class CoordinatorResult<T> {
    private final Decision<Supplier<CompletableFuture<T>>> decision;
    private final Consumer<Optional<Throwable>> onSettled;

    private CoordinatorResult(
            Decision<Supplier<CompletableFuture<T>>> decision, Consumer<Optional<Throwable>> onSettled) {
        this.decision = decision;
        this.onSettled = onSettled;
    }

    /** Appends the records atomically, and responds once the decision is final. */
    public static <T> CoordinatorResult<T> of(List<StateRecord> records, T response) {
        return deferred(records, () -> CompletableFuture.completedFuture(response));
    }

    /** Changes nothing, and responds once leadership is confirmed. */
    public static <T> CoordinatorResult<T> unchanged(T response) {
        return of(List.of(), response);
    }

    /**
     * Appends the records atomically, and lets an action produce the response. Later decisions for the key do not wait for the action's
     * future.
     *
     * @param response called once the decision is final, and never if it fails
     */
    public static <T> CoordinatorResult<T> deferred(
            List<StateRecord> records, Supplier<CompletableFuture<T>> response) {
        return new CoordinatorResult<>(new Decision<>(records, response), _ -> {});
    }

    /**
     * Returns this decision with one more action, which maps this result's response to the final one. The action is skipped if anything
     * before it fails.
     */
    public <R> CoordinatorResult<R> then(Function<T, CompletableFuture<R>> action) {
        return new CoordinatorResult<>(
                new Decision<>(
                        decision.records(),
                        () -> decision.answer().get().thenCompose(action),
                        decision.needsConfirmation()),
                onSettled);
    }

    /**
     * Returns this decision with a listener that is called once, before any action, whether the decision succeeds or fails.
     *
     * @param listener receives the failure, if any. After {@code INDETERMINATE}, the records may still be committed
     */
    public CoordinatorResult<T> whenSettled(Consumer<Optional<Throwable>> listener) {
        return new CoordinatorResult<>(decision, onSettled.andThen(listener));
    }

    /**
     * Returns this decision without the leadership check: if it has no records, it is final immediately, even on a deposed leader. Use it
     * only for responses and actions that are harmless when stale.
     */
    public CoordinatorResult<T> unconfirmed() {
        return new CoordinatorResult<>(decision.unconfirmed(), onSettled);
    }

    Decision<Supplier<CompletableFuture<T>>> decision() {
        return decision;
    }

    void settled(Optional<Throwable> failure) {
        onSettled.accept(failure);
    }
}
