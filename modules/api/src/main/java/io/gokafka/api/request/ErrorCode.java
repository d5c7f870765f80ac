package io.gokafka.api.request;

/** What went wrong with a request. The names are part of the public protocol, so new ones may be added but existing ones never change. */
public enum ErrorCode {
    /** The request is malformed or contradicts itself. */
    INVALID_REQUEST(false),
    /** The topic name is invalid. */
    INVALID_TOPIC(false),
    /** A topic setting is unknown or has an invalid value. */
    INVALID_CONFIG(false),
    /** There are not enough brokers for the replication factor, or it is out of range. */
    INVALID_REPLICATION_FACTOR(false),
    /** The number of partitions is out of range. */
    INVALID_PARTITIONS(false),
    /** A topic with this name already exists. */
    TOPIC_EXISTS(false),
    /** The topic does not exist. A client that expects it to may retry, because brokers learn of a new topic at different times. */
    UNKNOWN_TOPIC(true),
    /** The topic has no such partition. */
    UNKNOWN_PARTITION(false),
    /** The topic is internal, and clients cannot change it. */
    INTERNAL_TOPIC(false),
    /** Another broker leads the partition, and the failure names it if known. The request had no effect. */
    NOT_LEADER(true),
    /** No leader is currently known. The request had no effect. */
    NO_LEADER(true),
    /** Another broker coordinates the group. The request had no effect. */
    NOT_COORDINATOR(true),
    /** The offset is below the log's start or beyond its end. */
    OFFSET_OUT_OF_RANGE(false),
    /** A record or batch is larger than the limit. */
    RECORD_TOO_LARGE(false),
    /** The batch is corrupt or malformed. */
    CORRUPT_BATCH(false),
    /** An idempotent producer's batch arrived before its predecessor. The request had no effect. */
    OUT_OF_ORDER_SEQUENCE(true),
    /** A newer instance of the producer has taken over. */
    PRODUCER_FENCED(false),
    /** Leadership was lost or the request timed out, so it is unknown whether the record was or will be committed. */
    INDETERMINATE(true),
    /** Too many requests are in flight. The request had no effect. */
    OVERLOADED(true),
    /** The broker cannot be reached, or is starting up or shutting down. */
    UNAVAILABLE(true),
    /** The request timed out. */
    TIMEOUT(true),
    /** The group does not know this member, which must rejoin. */
    UNKNOWN_MEMBER(false),
    /** The member's epoch is stale, so it must rejoin. */
    FENCED_MEMBER_EPOCH(false),
    /** There is no such group. */
    UNKNOWN_GROUP(false),
    /** The group has members. */
    GROUP_NOT_EMPTY(false),
    /** The group name is invalid. */
    INVALID_GROUP(false),
    /** The client's leader term is stale, so it must look up the new leader. */
    FENCED_TERM(true),
    /** The client knows of a newer leader term than the responding broker does. */
    UNKNOWN_TERM(true),
    /** No topic has this ID. A client that expects one to may retry. */
    UNKNOWN_TOPIC_ID(true),
    /** A record violates the record format or its topic's rules. */
    INVALID_RECORD(false),
    /** A record's timestamp is too far from the current time. */
    INVALID_TIMESTAMP(false),
    /** The batch uses an obsolete, unsupported format. */
    UNSUPPORTED_FORMAT(false),
    /** Fewer replicas are in sync than the topic's {@code min.insync.replicas}. The request had no effect. */
    NOT_ENOUGH_REPLICAS(true),
    /** The batch is committed, but on fewer replicas than the topic's {@code min.insync.replicas}. */
    NOT_ENOUGH_REPLICAS_AFTER_APPEND(true),
    /** The requested replica assignment is invalid. */
    INVALID_REPLICA_ASSIGNMENT(false),
    /** The preferred replica is already the leader. */
    ELECTION_NOT_NEEDED(false),
    /** The preferred replica cannot become the leader right now. */
    PREFERRED_LEADER_NOT_AVAILABLE(true),
    /** The partition is not being moved. */
    NO_REASSIGNMENT(false),
    /** A committed offset's metadata is too long. */
    OFFSET_METADATA_TOO_LARGE(false),
    /** The classic group is rebalancing, so its members must rejoin. */
    REBALANCE_IN_PROGRESS(true),
    /** The member's generation is stale, so it must rejoin. */
    ILLEGAL_GENERATION(false),
    /** The member and the group have no protocol in common. */
    INCONSISTENT_GROUP_PROTOCOL(false),
    /** The session timeout is out of range. */
    INVALID_SESSION_TIMEOUT(false),
    /** Another member has taken over the static member's instance ID. */
    FENCED_INSTANCE_ID(false),
    /** Another member is still using the instance ID. */
    UNRELEASED_INSTANCE_ID(false),
    /** There is no such assignor. */
    UNSUPPORTED_ASSIGNOR(false),
    /** A topic pattern is malformed. */
    INVALID_REGULAR_EXPRESSION(false),
    /** The member's epoch is stale. Its next heartbeat returns the new one. */
    STALE_MEMBER_EPOCH(false),
    /** The group has reached its maximum size. */
    GROUP_FULL(false),
    /** Members of the group are subscribed to the topic. */
    GROUP_SUBSCRIBED_TO_TOPIC(false),
    /** A broker with this ID and a different data directory is already in the cluster. */
    BROKER_ID_TAKEN(false),
    /** There is no such broker in the cluster. */
    UNKNOWN_BROKER(false),
    /** The broker belongs to another cluster. */
    CLUSTER_MISMATCH(false),
    /** The broker's storage failed. */
    STORAGE_ERROR(true),
    /** The leader's disk has no space for more records. The request had no effect. */
    DISK_FULL(true),
    /** The producer's previous transaction is still completing. The request had no effect. */
    CONCURRENT_TRANSACTIONS(true),
    /** The transaction's state does not allow the request, or the partition is not part of it. The producer can continue after aborting. */
    INVALID_TRANSACTION_STATE(false),
    /** The producer ID does not match the transactional ID. */
    UNKNOWN_PRODUCER(false),
    /** The transactional ID does not exist. */
    UNKNOWN_TRANSACTIONAL_ID(false),
    /** The transaction timeout is out of range. */
    INVALID_TRANSACTION_TIMEOUT(false),
    /** The broker does not support the operation. */
    UNSUPPORTED(false),
    /** A bug in the broker. Its log has the details. */
    INTERNAL(false),
    /** The client has not logged in, its credentials are wrong, or one side does not trust the other's certificate. */
    UNAUTHENTICATED(false),
    /** The client's session has ended, so it must log in again. The request had no effect. */
    SESSION_ENDED(true),
    /** The user lacks a permission on the topic. This does not reveal whether the topic exists. */
    TOPIC_DENIED(false),
    /** The user lacks a permission on the group. */
    GROUP_DENIED(false),
    /** The user lacks a permission on the transactional ID. */
    TRANSACTIONAL_ID_DENIED(false),
    /** The user lacks a permission on the cluster, or the request is for brokers only. */
    CLUSTER_DENIED(false),
    /** Security is disabled on the broker, so it has no ACLs. */
    SECURITY_DISABLED(false),
    /** The user does not exist, or has no such credential. */
    UNKNOWN_USER(false),
    /** A user with this name already exists. */
    USER_EXISTS(false),
    /** The subject name is invalid. */
    INVALID_SUBJECT(false),
    /** The schema does not parse, has a reference that does not exist, or exceeds a limit. */
    INVALID_SCHEMA(false),
    /** The schema violates the subject's compatibility level. */
    INCOMPATIBLE_SCHEMA(false),
    /** There is no such subject. */
    UNKNOWN_SUBJECT(false),
    /** The subject has no such version. */
    UNKNOWN_SCHEMA_VERSION(false),
    /** No schema has this ID, or the subject does not have this schema. */
    UNKNOWN_SCHEMA(false),
    /** The subject is already soft-deleted. */
    SUBJECT_SOFT_DELETED(false),
    /** The subject must be soft-deleted before it can be deleted permanently. */
    SUBJECT_NOT_SOFT_DELETED(false),
    /** The version is already soft-deleted. */
    SCHEMA_VERSION_SOFT_DELETED(false),
    /** The version must be soft-deleted before it can be deleted permanently. */
    SCHEMA_VERSION_NOT_SOFT_DELETED(false),
    /** Another schema references the version, so it cannot be deleted. */
    SCHEMA_REFERENCED(false),
    /** The registry's mode or one of its limits forbids the change, or an imported ID or version conflicts with an existing one. */
    SCHEMA_CHANGE_NOT_PERMITTED(false),
    /** The user lacks a permission on the subject. This does not reveal whether the subject exists. */
    SUBJECT_DENIED(false),
    /** The member does not hold the record, because the lock has expired or the record was already acknowledged. */
    INVALID_RECORD_STATE(false),
    /** The broker has no share session for this member, which must open a new one. The request had no effect. */
    SHARE_SESSION_NOT_FOUND(false),
    /** The share session expects a different epoch, so the member must open a new one. The request had no effect. */
    INVALID_SHARE_SESSION_EPOCH(false),
    /** The broker has reached its limit of share sessions. The request had no effect. */
    SHARE_SESSION_LIMIT_REACHED(true),
    /** The share group's offsets were reset or deleted since the records were acquired. */
    FENCED_STATE_EPOCH(false),
    /** There is no such link. */
    UNKNOWN_LINK(false),
    /** A link with this name already exists. */
    LINK_EXISTS(false),
    /** A link's source does not respond, rejects the link's user, or has become a different cluster. */
    SOURCE_FAILED(false),
    /** The object store has no backup with this ID. */
    UNKNOWN_BACKUP(false),
    /**
     * The object store is not configured, does not respond or rejects the request, or an object is missing or corrupt. The message says
     * which.
     */
    OBJECT_STORE_FAILED(false),
    /** The broker has no memory for another group or transactional ID. The request had no effect, and the message gives the remedy. */
    STATE_LIMIT_REACHED(false),
    /** {@code delete.topic.enable} or the topic's {@code deletion.protection} forbids the deletion. The request had no effect. */
    DELETION_DISABLED(false);

    private final boolean retriable;

    ErrorCode(boolean retriable) {
        this.retriable = retriable;
    }

    /** Whether the same request may succeed if retried, possibly on another broker. */
    public boolean isRetriable() {
        return retriable;
    }
}
