package io.gokafka.transport.kafka.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.transport.kafka.api.KafkaErrors;
import org.apache.kafka.common.protocol.Errors;

/** The broker's errors as those that share consumers expect. {@code poll} throws for an error that the client does not expect of a fetch. */
final class ShareErrors {
    private ShareErrors() {}

    /** Of a whole request. */
    static Errors ofRequest(ErrorCode code) {
        return switch (code) {
            case SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH, SHARE_SESSION_LIMIT_REACHED ->
                KafkaErrors.of(code);
            default -> ofAcknowledgement(code);
        };
    }

    /** Of one partition's fetch. A member whose group was deleted creates the group again with its next heartbeats. */
    static Errors ofFetch(ErrorCode code) {
        return switch (code) {
            case UNKNOWN_TOPIC, UNKNOWN_TOPIC_ID, STORAGE_ERROR -> KafkaErrors.of(code);
            case UNKNOWN_GROUP, FENCED_STATE_EPOCH, OFFSET_OUT_OF_RANGE -> Errors.NOT_LEADER_OR_FOLLOWER;
            default -> code.isRetriable() ? Errors.NOT_LEADER_OR_FOLLOWER : KafkaErrors.of(code);
        };
    }

    /**
     * Of one partition's acknowledgements. After {@code NOT_LEADER_OR_FOLLOWER} a client knows that its locks are gone. After another retriable
     * error, the client sends the acknowledgements again.
     */
    static Errors ofAcknowledgement(ErrorCode code) {
        return switch (code) {
            case NOT_LEADER, NO_LEADER, FENCED_TERM, FENCED_STATE_EPOCH -> Errors.NOT_LEADER_OR_FOLLOWER;
            case UNKNOWN_TOPIC, UNKNOWN_TOPIC_ID, INDETERMINATE, TIMEOUT -> KafkaErrors.of(code);
            default -> code.isRetriable() ? Errors.COORDINATOR_NOT_AVAILABLE : KafkaErrors.of(code);
        };
    }
}
