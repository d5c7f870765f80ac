package io.gokafka.transport.kafka.log;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.transport.kafka.api.KafkaErrors;
import org.apache.kafka.common.protocol.Errors;

/**
 * The broker's errors as those that Kafka's log APIs give. Each client retries only the errors that it expects of an API. So a
 * {@linkplain ErrorCode#isRetriable passing} failure that is not named here becomes {@code NOT_LEADER_OR_FOLLOWER}, which all clients retry.
 */
final class LogErrors {
    /** From there on producers know an error after which they abort the transaction and go on. */
    private static final short ABORTABLE_SINCE = 11;

    private static final short PRODUCE_STORAGE_ERROR_SINCE = 4;
    private static final short FETCH_STORAGE_ERROR_SINCE = 6;

    private LogErrors() {}

    /** Of a fetch in a version. */
    static Errors ofFetch(ErrorCode code, short version) {
        return withoutStorageError(ofRead(code), version < FETCH_STORAGE_ERROR_SINCE);
    }

    /** Of a search for an offset. The client has named no offset: one that is out of range was deleted during the search. */
    static Errors ofSearch(ErrorCode code) {
        return code == ErrorCode.OFFSET_OUT_OF_RANGE ? Errors.NOT_LEADER_OR_FOLLOWER : ofRead(code);
    }

    private static Errors ofRead(ErrorCode code) {
        return switch (code) {
            case FENCED_TERM, UNKNOWN_TERM, UNKNOWN_TOPIC, UNKNOWN_TOPIC_ID, STORAGE_ERROR -> KafkaErrors.of(code);
            case INVALID_TOPIC -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case INVALID_REQUEST -> Errors.UNKNOWN_SERVER_ERROR;
            default -> ofOther(code);
        };
    }

    /**
     * Of an append. What the broker calls an invalid request is a batch that breaks a rule. As in Kafka, a leader that lost its
     * leadership before the commit says that it is none any more: clients look for the new one, and know that this says nothing
     * about whether the batch is written.
     *
     * <p>A transaction's coordinator that could not be asked, or still ends the transaction before, is a passing error: clients of the first
     * transaction protocol know only that of too few replicas.
     *
     * @param version of the Produce API
     */
    static Errors ofAppend(ErrorCode code, short version) {
        return switch (code) {
            case TIMEOUT,
                    UNKNOWN_TOPIC,
                    UNKNOWN_TOPIC_ID,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    OUT_OF_ORDER_SEQUENCE -> KafkaErrors.of(code);
            case STORAGE_ERROR, DISK_FULL ->
                withoutStorageError(Errors.KAFKA_STORAGE_ERROR, version < PRODUCE_STORAGE_ERROR_SINCE);
            case NOT_COORDINATOR -> Errors.NOT_ENOUGH_REPLICAS;
            case CONCURRENT_TRANSACTIONS ->
                version < ProducedBatch.JOINS_SINCE ? Errors.NOT_ENOUGH_REPLICAS : Errors.CONCURRENT_TRANSACTIONS;
            case INVALID_TRANSACTION_STATE ->
                version < ABORTABLE_SINCE ? Errors.INVALID_TXN_STATE : Errors.TRANSACTION_ABORTABLE;
            case INVALID_REQUEST -> Errors.INVALID_RECORD;
            default -> ofOther(code);
        };
    }

    private static Errors ofOther(ErrorCode code) {
        return code.isRetriable() ? Errors.NOT_LEADER_OR_FOLLOWER : KafkaErrors.of(code);
    }

    /** Clients of versions before that error take it for an unknown one, and give up. */
    private static Errors withoutStorageError(Errors error, boolean isOldVersion) {
        return isOldVersion && error == Errors.KAFKA_STORAGE_ERROR ? Errors.NOT_LEADER_OR_FOLLOWER : error;
    }
}
