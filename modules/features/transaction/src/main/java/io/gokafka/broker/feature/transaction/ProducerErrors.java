package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import java.util.Optional;

/** The errors for invalid producer requests. */
final class ProducerErrors {
    private ProducerErrors() {}

    /** The request's producer, which must be the current instance. */
    static TransactionalProducer requireCurrent(
            Optional<TransactionalProducer> stored, String transactionalId, ProducerIdentity asking) {
        TransactionalProducer producer = stored.filter(p -> p.identity().id() == asking.id())
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_PRODUCER,
                        "transactional ID '" + Printable.text(transactionalId) + "' is not mapped to producer ID "
                                + asking.id()
                                + (stored.isEmpty() ? " or any other: it may have expired" : "")
                                + "; restart the producer"));
        if (producer.identity().epoch() != asking.epoch()) {
            throw fenced(producer);
        }
        return producer;
    }

    static RequestException fenced(TransactionalProducer producer) {
        return new RequestException(
                ErrorCode.PRODUCER_FENCED,
                "producer '" + Printable.text(producer.transactionalId())
                        + "' is fenced: a newer instance has taken over, or its transaction exceeded the timeout of "
                        + producer.timeoutMillis() + " ms");
    }

    static RequestException concurrent(TransactionalProducer producer) {
        return new RequestException(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                "the previous transaction of '" + Printable.text(producer.transactionalId())
                        + "' is still completing; try again");
    }

    static RequestException invalidState(TransactionalProducer producer, String rejected) {
        String last = switch (producer.state()) {
            case EMPTY -> "it has not started a transaction";
            case ONGOING -> "the partition is not part of its open transaction";
            case COMMITTING, COMMITTED -> "its last transaction was committed";
            case ABORTING, ABORTED -> "its last transaction was aborted";
        };
        return new RequestException(
                ErrorCode.INVALID_TRANSACTION_STATE,
                "producer '" + Printable.text(producer.transactionalId()) + "' cannot " + rejected + ": " + last);
    }
}
