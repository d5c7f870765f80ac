package io.gokafka.api.request;

/** What a member of a share group says about a record that it holds. The ordinals are Kafka's numbers. */
public enum AcknowledgeType {
    /** The offset has no record: compaction has removed the record, or the offset is a transaction's marker. */
    GAP,
    /** The record was processed, and is never delivered again. */
    ACCEPT,
    /** The record was not processed. It is delivered again, unless it has used up its deliveries. */
    RELEASE,
    /** The record cannot be processed. It goes to the group's dead-letter topic, if the group has one. */
    REJECT,
    /** The member needs more time: the lock begins anew. */
    RENEW
}
