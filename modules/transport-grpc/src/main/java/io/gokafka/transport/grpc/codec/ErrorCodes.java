package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.ErrorCode;
import io.grpc.Status;
import java.util.Optional;

/** Maps between the API's error codes, the protocol's, and gRPC statuses. common.proto documents the choice of status. */
public final class ErrorCodes {
    private static final EnumNames<ErrorCode, io.gokafka.transport.grpc.proto.ErrorCode> NAMES =
            new EnumNames<>(ErrorCode.class, io.gokafka.transport.grpc.proto.ErrorCode.class, "ERROR_CODE_");

    private ErrorCodes() {}

    static io.gokafka.transport.grpc.proto.ErrorCode write(ErrorCode code) {
        return NAMES.write(code);
    }

    static Optional<ErrorCode> read(io.gokafka.transport.grpc.proto.ErrorCode code) {
        return NAMES.read(code);
    }

    /** The gRPC status for an error code. */
    static Status.Code status(ErrorCode code) {
        return switch (code) {
            case INVALID_REQUEST,
                    INVALID_TOPIC,
                    INVALID_CONFIG,
                    INVALID_REPLICATION_FACTOR,
                    INVALID_PARTITIONS,
                    INVALID_GROUP,
                    RECORD_TOO_LARGE,
                    CORRUPT_BATCH,
                    INVALID_RECORD,
                    INVALID_TIMESTAMP,
                    UNSUPPORTED_FORMAT,
                    INVALID_REPLICA_ASSIGNMENT,
                    OFFSET_METADATA_TOO_LARGE,
                    INVALID_SESSION_TIMEOUT,
                    INVALID_TRANSACTION_TIMEOUT,
                    UNSUPPORTED_ASSIGNOR,
                    INVALID_REGULAR_EXPRESSION -> Status.Code.INVALID_ARGUMENT;
            case TOPIC_EXISTS, USER_EXISTS, LINK_EXISTS, BROKER_ID_TAKEN -> Status.Code.ALREADY_EXISTS;
            case UNKNOWN_TOPIC,
                    UNKNOWN_PARTITION,
                    UNKNOWN_MEMBER,
                    UNKNOWN_GROUP,
                    UNKNOWN_BROKER,
                    UNKNOWN_TOPIC_ID,
                    UNKNOWN_PRODUCER,
                    UNKNOWN_USER,
                    UNKNOWN_LINK,
                    UNKNOWN_BACKUP,
                    UNKNOWN_TRANSACTIONAL_ID -> Status.Code.NOT_FOUND;
            case INVALID_SUBJECT, INVALID_SCHEMA -> Status.Code.INVALID_ARGUMENT;
            case INCOMPATIBLE_SCHEMA,
                    SUBJECT_SOFT_DELETED,
                    SUBJECT_NOT_SOFT_DELETED,
                    SCHEMA_VERSION_SOFT_DELETED,
                    SCHEMA_VERSION_NOT_SOFT_DELETED,
                    SCHEMA_REFERENCED,
                    SCHEMA_CHANGE_NOT_PERMITTED -> Status.Code.FAILED_PRECONDITION;
            case UNKNOWN_SUBJECT, UNKNOWN_SCHEMA_VERSION, UNKNOWN_SCHEMA -> Status.Code.NOT_FOUND;
            case SUBJECT_DENIED -> Status.Code.PERMISSION_DENIED;
            case UNAUTHENTICATED, SESSION_ENDED -> Status.Code.UNAUTHENTICATED;
            case INTERNAL_TOPIC, TOPIC_DENIED, GROUP_DENIED, TRANSACTIONAL_ID_DENIED, CLUSTER_DENIED ->
                Status.Code.PERMISSION_DENIED;
            case NOT_LEADER,
                    NOT_COORDINATOR,
                    GROUP_NOT_EMPTY,
                    SOURCE_FAILED,
                    OBJECT_STORE_FAILED,
                    CLUSTER_MISMATCH,
                    FENCED_TERM,
                    UNKNOWN_TERM,
                    NOT_ENOUGH_REPLICAS,
                    ELECTION_NOT_NEEDED,
                    PREFERRED_LEADER_NOT_AVAILABLE,
                    NO_REASSIGNMENT,
                    INCONSISTENT_GROUP_PROTOCOL,
                    UNRELEASED_INSTANCE_ID,
                    GROUP_FULL,
                    STATE_LIMIT_REACHED,
                    DELETION_DISABLED,
                    SECURITY_DISABLED,
                    GROUP_SUBSCRIBED_TO_TOPIC,
                    INVALID_TRANSACTION_STATE -> Status.Code.FAILED_PRECONDITION;
            case INVALID_RECORD_STATE -> Status.Code.FAILED_PRECONDITION;
            case SHARE_SESSION_NOT_FOUND -> Status.Code.NOT_FOUND;
            case INVALID_SHARE_SESSION_EPOCH, FENCED_STATE_EPOCH -> Status.Code.ABORTED;
            case SHARE_SESSION_LIMIT_REACHED -> Status.Code.RESOURCE_EXHAUSTED;
            case OFFSET_OUT_OF_RANGE -> Status.Code.OUT_OF_RANGE;
            case OUT_OF_ORDER_SEQUENCE,
                    PRODUCER_FENCED,
                    FENCED_MEMBER_EPOCH,
                    REBALANCE_IN_PROGRESS,
                    ILLEGAL_GENERATION,
                    FENCED_INSTANCE_ID,
                    STALE_MEMBER_EPOCH,
                    CONCURRENT_TRANSACTIONS -> Status.Code.ABORTED;
            case INDETERMINATE, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> Status.Code.UNKNOWN;
            case OVERLOADED, DISK_FULL -> Status.Code.RESOURCE_EXHAUSTED;
            case NO_LEADER, UNAVAILABLE -> Status.Code.UNAVAILABLE;
            case TIMEOUT -> Status.Code.DEADLINE_EXCEEDED;
            case UNSUPPORTED -> Status.Code.UNIMPLEMENTED;
            case STORAGE_ERROR, INTERNAL -> Status.Code.INTERNAL;
        };
    }

    /** The closest error code for a status without a known detail, which came from gRPC itself or from a newer broker. */
    static ErrorCode guess(Status.Code status) {
        return switch (status) {
            case UNAVAILABLE, CANCELLED -> ErrorCode.UNAVAILABLE;
            case DEADLINE_EXCEEDED -> ErrorCode.TIMEOUT;
            case RESOURCE_EXHAUSTED -> ErrorCode.RECORD_TOO_LARGE;
            case UNIMPLEMENTED -> ErrorCode.UNSUPPORTED;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> ErrorCode.INVALID_REQUEST;
            case UNKNOWN, ABORTED -> ErrorCode.INDETERMINATE;
            default -> ErrorCode.INTERNAL;
        };
    }
}
