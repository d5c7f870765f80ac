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
 * What a coordinator has decided: the records to append, and what follows once the decision stands. A decision stands when its records are committed
 * and replayed. A decision without records stands when a majority has confirmed the leader.
 *
 * <p>Making a result has no effect; a {@link Decider} carries it out. So an action that is put into the result cannot run before the commit.
 *
 * <p>Threading: immutable. The actions may run on the state's thread, and must not block.
 *
 * @param <T> the type of the answer
 */
public final class CoordinatorResult<T> {
    private final Decision<Supplier<CompletableFuture<T>>> decision;
    private final Consumer<Optional<Throwable>> onSettled;

    private CoordinatorResult(
            Decision<Supplier<CompletableFuture<T>>> decision, Consumer<Optional<Throwable>> onSettled) {
        this.decision = decision;
        this.onSettled = onSettled;
    }

    /** Appends records, all or none, and answers once the decision stands. */
    public static <T> CoordinatorResult<T> of(List<StateRecord> records, T answer) {
        return deferred(records, () -> CompletableFuture.completedFuture(answer));
    }

    /** Changes nothing, and answers once the leader is confirmed. */
    public static <T> CoordinatorResult<T> unchanged(T answer) {
        return of(List.of(), answer);
    }

    /**
     * Appends records, all or none, and leaves the answer to an action. Later decisions about the key do not wait for the action's future.
     *
     * @param answer is called once the decision stands, and never when the decision fails
     */
    public static <T> CoordinatorResult<T> deferred(List<StateRecord> records, Supplier<CompletableFuture<T>> answer) {
        return new CoordinatorResult<>(new Decision<>(records, answer), _ -> {});
    }

    /** The same decision with one more action, which gets this result's answer and gives the final answer. Skipped when anything before it fails. */
    public <R> CoordinatorResult<R> then(Function<T, CompletableFuture<R>> action) {
        return new CoordinatorResult<>(
                new Decision<>(
                        decision.records(),
                        () -> decision.answer().get().thenCompose(action),
                        decision.needsConfirmation()),
                onSettled);
    }

    /**
     * The same decision with a listener that is called once, before any action, whether the decision stands or fails.
     *
     * @param listener gets the failure, if there is one. After {@code INDETERMINATE} the records may still be committed
     */
    public CoordinatorResult<T> whenSettled(Consumer<Optional<Throwable>> listener) {
        return new CoordinatorResult<>(decision, onSettled.andThen(listener));
    }

    /**
     * The same decision. If it has no records it stands at once, even on a leader that has been replaced. Only for answers and actions that do no
     * harm when they are out of date.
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
