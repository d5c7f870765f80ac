package io.gokafka.broker.feature.transaction;

import java.util.Optional;

/**
 * The result of a decision. A rejection is a {@link io.gokafka.api.request.RequestException} instead.
 *
 * @param change the producer's new state; empty if nothing changes
 * @param response the response once that is committed; empty if the decision needs a new producer ID
 * @param <T> the response type
 */
record Step<T>(Optional<TransactionalProducer> change, Optional<T> response) {
    /** Changes the producer, and responds. */
    static <T> Step<T> change(TransactionalProducer producer, T response) {
        return new Step<>(Optional.of(producer), Optional.of(response));
    }

    /** Responds without a change. */
    static <T> Step<T> unchanged(T response) {
        return new Step<>(Optional.empty(), Optional.of(response));
    }

    /** Asks to be decided again with a new producer ID. */
    static <T> Step<T> needsId() {
        return new Step<>(Optional.empty(), Optional.empty());
    }
}
