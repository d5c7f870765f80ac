package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.RequestException;
import java.time.Duration;

/** Rejects malformed requests, regardless of the state of their transaction. */
final class RequestChecks {
    /** The maximum length of a transactional ID in characters, since it is in the key of every record. */
    static final int MAX_ID_LENGTH = 4_000;

    private RequestChecks() {}

    static void check(InitProducer.Transactional request, Duration longest) {
        checkId(request.id());
        Duration timeout = request.timeout();
        if (!timeout.isPositive() || timeout.compareTo(longest) > 0) {
            throw new RequestException(
                    ErrorCode.INVALID_TRANSACTION_TIMEOUT,
                    "transaction timeout must be between 1 and " + longest.toMillis()
                            + " ms (transaction-max-timeout), not " + timeout.toMillis());
        }
    }

    static void check(JoinTransaction request) {
        checkId(request.transactionalId());
        if (request.partitions().isEmpty() && request.group().isEmpty()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the request must specify a partition or group to add to the transaction");
        }
    }

    static void checkId(String transactionalId) {
        if (transactionalId.isEmpty() || transactionalId.length() > MAX_ID_LENGTH) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "transactional ID must be 1 to " + MAX_ID_LENGTH + " characters long, not "
                            + transactionalId.length());
        }
    }
}
