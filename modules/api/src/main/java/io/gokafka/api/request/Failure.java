package io.gokafka.api.request;

import io.gokafka.api.BrokerInfo;
import java.util.List;
import java.util.Optional;

/**
 * Why a request, or part of one, failed.
 *
 * @param code the error code
 * @param message a human-readable explanation of what was wrong, what is allowed and what to do
 * @param leader the broker to send the request to instead, if there is one and it is known
 * @param records if a batch was rejected because of some of its records, their zero-based indexes, so that the others can be resent without
 *     them. Empty otherwise, or if the transport does not carry them
 */
public record Failure(ErrorCode code, String message, Optional<BrokerInfo> leader, List<Integer> records) {
    public Failure {
        records = List.copyOf(records);
    }

    /** A failure that does not concern individual records. */
    public Failure(ErrorCode code, String message, Optional<BrokerInfo> leader) {
        this(code, message, leader, List.of());
    }

    /** A failure without a leader hint. */
    public static Failure of(ErrorCode code, String message) {
        return new Failure(code, message, Optional.empty());
    }

    /** Wraps this failure in an exception. */
    public RequestException toException() {
        return new RequestException(this);
    }
}
