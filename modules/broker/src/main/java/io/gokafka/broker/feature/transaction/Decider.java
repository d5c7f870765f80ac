package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateOperations;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Carries decisions about producers out.
 *
 * <p>Partitions are told of an outcome only after the outcome is committed.
 *
 * <p>Threading: safe for use by several threads.
 *
 * @param ends what is known of transactions beyond what is stored
 * @param maxIds the most producers of the partition
 */
record Decider(StateOperations<TransactionsState> operations, Ends ends, int maxIds) {
    /** A decision about one producer, without side effects: it may be made more than once. */
    interface Rule<T> {
        /** Decides; refuses by a {@link RequestException}. */
        Step<T> decide(Optional<TransactionalProducer> producer, OptionalLong freshId);
    }

    /** What became of an attempt to store a decision. */
    private sealed interface Verdict<T> {
        record Stored<T>(TransactionalProducer producer, T answer) implements Verdict<T> {}

        record Unchanged<T>(T answer) implements Verdict<T> {}

        record NeedsId<T>() implements Verdict<T> {}
    }

    /**
     * Decides.
     *
     * @param newId gives a producer id that nobody has
     */
    <T> CompletableFuture<T> decide(String transactionalId, Rule<T> rule, Supplier<CompletableFuture<Long>> newId) {
        return decide(transactionalId, rule, newId, OptionalLong.empty());
    }

    private <T> CompletableFuture<T> decide(
            String id, Rule<T> rule, Supplier<CompletableFuture<Long>> newId, OptionalLong freshId) {
        return operations
                .<Verdict<T>>decide(id, state -> attempt(state, id, rule, freshId))
                .thenCompose(verdict -> switch (verdict) {
                    case Verdict.Stored<T>(TransactionalProducer producer, T answer) -> {
                        var _ = ends.tell(producer); // the outcome is decided by now
                        yield CompletableFuture.completedFuture(answer);
                    }
                    case Verdict.Unchanged<T>(T answer) -> CompletableFuture.completedFuture(answer);
                    case Verdict.NeedsId<T>() ->
                        newId.get().thenCompose(fresh -> decide(id, rule, newId, OptionalLong.of(fresh)));
                });
    }

    private <T> Decision<Verdict<T>> attempt(TransactionsState state, String id, Rule<T> rule, OptionalLong freshId) {
        Step<T> step = rule.decide(state.producer(id).map(ends::seen), freshId);
        if (step.answer().isEmpty()) {
            return Decision.<Verdict<T>>unchanged(new Verdict.NeedsId<>())
                    .unconfirmed(); // is decided again with the id
        }
        if (step.change().isEmpty()) {
            return Decision.unchanged(new Verdict.Unchanged<>(step.answer().get()));
        }
        if (state.producer(id).isEmpty() && state.producers().size() >= maxIds) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "there is no room for one more transactional id yet: its coordinator has " + maxIds
                            + " (transaction-max-ids); unused ones are forgotten in time (transactional-id-expiration)");
        }
        TransactionalProducer changed = step.change().get();
        return new Decision<>(
                List.of(ProducerCodec.encode(changed)),
                new Verdict.Stored<>(changed, step.answer().get()));
    }
}
