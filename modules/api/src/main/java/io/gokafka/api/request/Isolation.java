package io.gokafka.api.request;

/** Which records of transactions a reader gets. Records without a transaction are read in both cases as soon as they are committed by the replicas. */
public enum Isolation {
    /**
     * All records up to the high watermark, also those of transactions that are open or were aborted. In the target of a schedule topic, the
     * broker omits those, so that each scheduled record is read once.
     */
    READ_UNCOMMITTED,
    /**
     * Records up to the last stable offset, which is the first offset of the oldest open transaction, or the high watermark. The answer names
     * the aborted transactions whose records are among them: the reader passes over those.
     */
    READ_COMMITTED,
    /** As {@link #READ_UNCOMMITTED}, and also the records that the topic's delay holds back. For copies of a topic; earlier versions refuse it. */
    READ_DELAYED
}
