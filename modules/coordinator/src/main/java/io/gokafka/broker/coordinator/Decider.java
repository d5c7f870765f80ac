package io.gokafka.broker.coordinator;

import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateOperations;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the decisions of a coordinator: runs a rule on the state's thread, appends the rule's records, and runs the rule's actions once the
 * decision stands.
 *
 * <p>Threading: safe for use by several threads; does not block.
 *
 * @param operations the state of one partition
 * @param <S> the state
 */
public record Decider<S extends ReplicatedState>(StateOperations<S> operations) {
    /**
     * Decides about a key. Order, confirmation and errors are those of {@link StateOperations#decide}.
     *
     * @param rule runs at most once, on the state's thread, and must not block; refuses with a {@link io.gokafka.api.request.RequestException}
     * @return the answer of the result's last action
     */
    public <T> CompletableFuture<T> decide(String key, Function<S, CoordinatorResult<T>> rule) {
        // A failed future does not carry the result, whose listeners have to learn of the failure.
        AtomicReference<@Nullable CoordinatorResult<T>> decided = new AtomicReference<>();
        return operations
                .decide(key, state -> {
                    CoordinatorResult<T> result = rule.apply(state);
                    decided.set(result);
                    return result.decision();
                })
                .whenComplete((_, failure) -> {
                    CoordinatorResult<T> result = decided.get();
                    if (result != null) {
                        result.settled(Optional.ofNullable(failure));
                    }
                })
                .thenCompose(Supplier::get);
    }
}
