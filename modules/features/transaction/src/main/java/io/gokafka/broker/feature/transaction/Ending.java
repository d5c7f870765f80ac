package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides how transactions end.
 *
 * <p>Producers of Kafka's second transaction protocol (KIP-890) get another epoch with each end, so a repetition is known by the former one. With the
 * first protocol the epoch stays, and a repetition looks like the end of the next transaction.
 */
final class Ending {
    private Ending() {}

    /**
     * Decides what a producer asks for.
     *
     * @param freshId a new producer id, if there is one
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
     * The producer has another epoch by now, which it may not know. When it wants to commit what is aborted, its time was up: as from Kafka, it is
     * fenced. Kafka Streams begins anew then, and ends for good after any other error.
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
        if (producer.isEnding()) { // the transaction before
            throw ProducerErrors.concurrent(producer);
        }
        if (request.commits() && producer.state() != TransactionState.ONGOING) {
            throw ProducerErrors.invalidState(producer, "commit a transaction");
        }
        Optional<ProducerIdentity> next = Initialization.after(producer.identity(), freshId);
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
     * Aborts an open transaction and refuses its producer from now on: by the next epoch, which nobody has yet.
     *
     * @param mayGoOn whether the producer gets that epoch if it asks for it, as no other instance has taken over
     */
    static TransactionalProducer fence(TransactionalProducer producer, boolean mayGoOn, long now) {
        ProducerIdentity identity = producer.identity();
        ProducerIdentity next = new ProducerIdentity(identity.id(), (short) (identity.epoch() + 1));
        boolean canBeGiven = next.epoch() <= TransactionalProducer.LAST_EPOCH;
        return producer.decided(false, next, mayGoOn && canBeGiven ? Optional.of(identity) : Optional.empty(), now);
    }
}
