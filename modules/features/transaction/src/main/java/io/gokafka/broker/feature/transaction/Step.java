package io.gokafka.broker.feature.transaction;

import java.util.Optional;

/**
 * What a decision comes to, as values. A refusal is a {@link io.gokafka.api.request.RequestException} instead.
 *
 * @param change what the producer becomes; empty when nothing changes
 * @param answer to give once that is committed; empty when it takes a new producer id to decide
 * @param <T> the type of the answer
 */
record Step<T>(Optional<TransactionalProducer> change, Optional<T> answer) {
    /** Changes the producer, and answers. */
    static <T> Step<T> change(TransactionalProducer producer, T answer) {
        return new Step<>(Optional.of(producer), Optional.of(answer));
    }

    /** Answers, as it is so already. */
    static <T> Step<T> unchanged(T answer) {
        return new Step<>(Optional.empty(), Optional.of(answer));
    }

    /** To be decided again with a new producer id. */
    static <T> Step<T> needsId() {
        return new Step<>(Optional.empty(), Optional.empty());
    }
}
