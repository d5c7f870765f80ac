package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.CoordinatorResult;
import io.gokafka.broker.coordinator.Decider;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Turns decisions about a transactional producer into records, and rejects new producers beyond the partition's limit.
 *
 * <p>Markers are only sent after the outcome is committed.
 *
 * <p>Threading: thread-safe.
 *
 * @param tracker the unstored state of transactions
 * @param maxIds the maximum number of producers in the partition
 * @param client the caller
 */
record ProducerWriter(Decider<TransactionsState> decider, MarkerTracker tracker, int maxIds, RequestContext client) {
    /** The writer for a request that may add a transactional ID. */
    ProducerWriter forClient(RequestContext caller) {
        return new ProducerWriter(decider, tracker, maxIds, caller);
    }

    /** A decision about one producer. It must have no side effects, because it may run more than once. */
    interface Rule<T> {
        /** Decides, or rejects the request by throwing {@link RequestException}. */
        Step<T> decide(Optional<TransactionalProducer> producer, OptionalLong freshId);
    }

    /**
     * Makes a decision for a producer. A rule that asks for a new producer ID is run again with one.
     *
     * @param newId allocates an unused producer ID
     */
    <T> CompletableFuture<T> decide(String transactionalId, Rule<T> rule, Supplier<CompletableFuture<Long>> newId) {
        return decide(transactionalId, rule, newId, OptionalLong.empty());
    }

    private <T> CompletableFuture<T> decide(
            String id, Rule<T> rule, Supplier<CompletableFuture<Long>> newId, OptionalLong freshId) {
        return decider.decide(id, state -> {
            Step<T> step = rule.decide(state.producer(id).map(tracker::seen), freshId);
            if (step.response().isEmpty()) {
                Supplier<CompletableFuture<T>> again =
                        () -> newId.get().thenCompose(fresh -> decide(id, rule, newId, OptionalLong.of(fresh)));
                return CoordinatorResult.deferred(List.of(), again).unconfirmed(); // the next decision is confirmed
            }
            T response = step.response().get();
            return step.change()
                    .map(changed -> store(state, changed, response))
                    .orElseGet(() -> CoordinatorResult.unchanged(response));
        });
    }

    private <T> CoordinatorResult<T> store(TransactionsState state, TransactionalProducer changed, T response) {
        if (state.producer(changed.transactionalId()).isEmpty()
                && !state.memory()
                        .hasRoomForKey(
                                changed.transactionalId(), state.producers().size(), maxIds)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "cannot add another transactional ID yet: its coordinator allows " + maxIds
                            + " (transaction-max-ids) and your team has used its share;"
                            + " unused IDs eventually expire (transactional-id-expiration)");
        }
        checkMemory(state, changed);
        return CoordinatorResult.deferred(List.of(ProducerCodec.encode(changed)), () -> {
            var _ = tracker.sendMarkers(changed); // the outcome is committed by now
            return CompletableFuture.completedFuture(response);
        });
    }

    /** The end of a transaction adds no memory, so an open transaction can always end. */
    private void checkMemory(TransactionsState state, TransactionalProducer changed) {
        String id = changed.transactionalId();
        if (state.producer(id).isEmpty()) {
            state.memory().budget().admit("transactional ID", id, client);
        }
        state.memory().checkGrowth("transactional ID", id, state.growthBy(changed));
    }
}
