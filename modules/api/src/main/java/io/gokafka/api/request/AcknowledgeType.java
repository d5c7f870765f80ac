package io.gokafka.api.request;

/** How a share group member acknowledges a record that it has acquired. The ordinals match Kafka's codes. */
public enum AcknowledgeType {
    /** The offset has no record, because it was compacted away or holds a transaction marker. */
    GAP,
    /** The record was processed, and is never delivered again. */
    ACCEPT,
    /** The record was not processed. It is redelivered unless it has reached the delivery limit. */
    RELEASE,
    /** The record cannot be processed. It goes to the group's dead-letter topic, if the group has one. */
    REJECT,
    /** The member needs more time, so the lock's timeout restarts. */
    RENEW
}
