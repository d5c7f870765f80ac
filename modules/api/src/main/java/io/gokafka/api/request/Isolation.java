package io.gokafka.api.request;

/**
 * Which transactional records a consumer gets. At every level, non-transactional records are readable once the replicas have committed
 * them.
 */
public enum Isolation {
    /**
     * All records up to the high watermark, including those of open and aborted transactions. In the target of a schedule topic, the broker
     * omits those, so that each scheduled record is read once.
     */
    READ_UNCOMMITTED,
    /**
     * Records up to the last stable offset, which is the first offset of the oldest open transaction, or the high watermark. The response
     * lists the aborted transactions among them, whose records the consumer must skip.
     */
    READ_COMMITTED,
    /** Like {@link #READ_UNCOMMITTED}, but also includes the records that the topic's delivery delay holds back. Used for mirroring. */
    READ_DELAYED
}
