package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides how transactions end.
 *
 * <p>With version 2 of Kafka's transaction protocol (KIP-890), each end bumps the producer's epoch, so a retry is recognized by the
 * previous one. With version 1 the epoch stays the same, and a retry looks like the end of the next transaction.
 */
final class EndDecisions {
    private EndDecisions() {}

    /**
     * Decides a producer's request.
     *
     * @param freshId a new producer ID, if one has been allocated
     */
    static Step<EndTransaction.Result> decide(
            Optional<TransactionalProducer> stored, EndTransaction request, OptionalLong freshId, long now) {
        if (request.renews()
                && stored.flatMap(TransactionalProducer::previous)
                        .filter(request.producer()::equals)
                        .isPresent()) {
            return repeated(stored.get(), request.commits());
        }
        TransactionalProducer producer =
                ProducerErrors.requireCurrent(stored, request.transactionalId(), request.producer());
        return request.renews() ? renewing(producer, request, freshId, now) : keeping(producer, request, now);
    }

    /**
     * The producer's epoch has been bumped, which it may not know. If it tries to commit an aborted transaction, it has timed out and is
     * fenced, as in Kafka. Kafka Streams recovers from that, but shuts down on any other error.
     */
    private static Step<EndTransaction.Result> repeated(TransactionalProducer producer, boolean commits) {
        return switch (producer.state()) {
            case COMMITTING, COMMITTED -> same(producer, commits);
            case ABORTING, ABORTED -> {
                if (commits) {
                    throw ProducerErrors.fenced(producer);
                }
                yield same(producer, false);
            }
            case EMPTY, ONGOING -> throw ProducerErrors.fenced(producer);
        };
    }

    private static Step<EndTransaction.Result> renewing(
            TransactionalProducer producer, EndTransaction request, OptionalLong freshId, long now) {
        if (producer.isEnding()) { // the previous transaction
            throw ProducerErrors.concurrent(producer);
        }
        if (request.commits() && producer.state() != TransactionState.ONGOING) {
            throw ProducerErrors.invalidState(producer, "commit a transaction");
        }
        Optional<ProducerIdentity> next = InitDecisions.after(producer.identity(), freshId);
        if (next.isEmpty()) {
            return Step.needsId();
        }
        TransactionalProducer decided =
                producer.decided(request.commits(), next.get(), Optional.of(producer.identity()), now);
        return Step.change(decided, new EndTransaction.Result(next.get()));
    }

    private static Step<EndTransaction.Result> keeping(
            TransactionalProducer producer, EndTransaction request, long now) {
        return switch (producer.state()) {
            case ONGOING ->
                Step.change(
                        producer.decided(request.commits(), producer.identity(), producer.previous(), now),
                        new EndTransaction.Result(producer.identity()));
            case COMMITTING, COMMITTED, ABORTING, ABORTED -> same(producer, request.commits());
            case EMPTY -> throw ProducerErrors.invalidState(producer, "end a transaction");
        };
    }

    private static Step<EndTransaction.Result> same(TransactionalProducer producer, boolean commits) {
        boolean committed =
                producer.state() == TransactionState.COMMITTING || producer.state() == TransactionState.COMMITTED;
        if (committed != commits) {
            throw ProducerErrors.invalidState(producer, commits ? "commit the transaction" : "abort the transaction");
        }
        return Step.unchanged(new EndTransaction.Result(producer.identity()));
    }

    /**
     * Aborts an open transaction, and fences its producer by bumping the epoch.
     *
     * @param mayResume whether the producer may obtain the new epoch, because no other instance has taken over
     */
    static TransactionalProducer fence(TransactionalProducer producer, boolean mayResume, long now) {
        ProducerIdentity identity = producer.identity();
        ProducerIdentity next = new ProducerIdentity(identity.id(), (short) (identity.epoch() + 1));
        boolean canBeGiven = next.epoch() <= TransactionalProducer.LAST_EPOCH;
        return producer.decided(false, next, mayResume && canBeGiven ? Optional.of(identity) : Optional.empty(), now);
    }
}
