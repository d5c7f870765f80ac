package io.gokafka.simulation.kafka;

import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A Kafka client library: the errors after which the library sends a request again. After any other error the library fails the
 * operation, raises its epoch or resets its offset.
 */
public enum Library {
    /** Apache Kafka's client since 4.0. Speaks the second transaction protocol (KIP-890). */
    JAVA {
        @Override
        boolean retries(ApiKeys api, Errors error) {
            return error.exception() instanceof RetriableException || error == Errors.CONCURRENT_TRANSACTIONS;
        }
    },

    /** librdkafka 2.x ({@code rdkafka_request.c}, {@code rdkafka_txnmgr.c}). Speaks the first transaction protocol. */
    LIBRDKAFKA {
        @Override
        boolean retries(ApiKeys api, Errors error) {
            return switch (api) {
                case PRODUCE ->
                    switch (error) {
                        case NOT_LEADER_OR_FOLLOWER,
                                LEADER_NOT_AVAILABLE,
                                BROKER_NOT_AVAILABLE,
                                REPLICA_NOT_AVAILABLE,
                                COORDINATOR_NOT_AVAILABLE,
                                NOT_COORDINATOR,
                                UNKNOWN_TOPIC_OR_PARTITION,
                                KAFKA_STORAGE_ERROR,
                                REQUEST_TIMED_OUT,
                                NOT_ENOUGH_REPLICAS,
                                NOT_ENOUGH_REPLICAS_AFTER_APPEND -> true;
                        default -> false;
                    };
                case END_TXN -> isOfABusyCoordinator(error);
                case ADD_PARTITIONS_TO_TXN -> isOfABusyCoordinator(error) || error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
                case ADD_OFFSETS_TO_TXN, TXN_OFFSET_COMMIT ->
                    isOfABusyCoordinator(error)
                            || error == Errors.UNKNOWN_TOPIC_OR_PARTITION
                            || error == Errors.REQUEST_TIMED_OUT;
                default -> JAVA.retries(api, error);
            };
        }
    };

    abstract boolean retries(ApiKeys api, Errors error);

    private static boolean isOfABusyCoordinator(Errors error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, CONCURRENT_TRANSACTIONS ->
                true;
            default -> false;
        };
    }

    /** The version in which the library speaks an API. Only the APIs of share groups and of consumer groups name topics by their ids. */
    int version(ApiKeys api) {
        boolean java = this == JAVA;
        return switch (api) {
            case PRODUCE, FETCH -> java ? 12 : 10;
            case METADATA -> 12;
            case FIND_COORDINATOR -> java ? 3 : 2;
            case INIT_PRODUCER_ID -> java ? 5 : 4;
            case ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN -> 0;
            case END_TXN -> java ? 5 : 1;
            case TXN_OFFSET_COMMIT -> java ? 5 : 3;
            case OFFSET_FETCH -> 7;
            case JOIN_GROUP -> 5;
            case SYNC_GROUP, HEARTBEAT -> 3;
            case LEAVE_GROUP, CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT -> 1;
            case SHARE_FETCH, SHARE_ACKNOWLEDGE -> 2;
            default -> throw new IllegalArgumentException("no simulated client speaks " + api);
        };
    }
}
