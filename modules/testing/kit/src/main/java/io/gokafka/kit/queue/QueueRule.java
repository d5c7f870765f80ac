package io.gokafka.kit.queue;

/** What a queue promises. A job is finished by a confirmed accept, reject, or release of its last delivery. */
public enum QueueRule {
    /** Each delivery and each dead-letter record belongs to a job. A delivery has the job's partition and offset. */
    NOTHING_INVENTED,
    /** No aborted job is delivered or gets a dead-letter record. */
    ABORTED_IS_HIDDEN,
    /**
     * Each committed job is accepted, has a dead-letter record, is dropped, expires, or goes with its deleted topic. A
     * dead job is dropped only when the group has no dead-letter topic.
     */
    NOTHING_LOST,
    /** No job is delivered before the topic's delay has passed. */
    NOT_EARLY,
    /** No job is finished twice. */
    FINISHED_ONCE,
    /** A finished job does not return. */
    NO_RETURN,
    /** In one leader's term, no two workers hold a job at once. */
    ONE_HOLDER,
    /** In one leader's term, no delivery count of a job is given twice, unless the job was returned. */
    DISTINCT_COUNTS,
    /** No delivery count exceeds the group's limit. */
    DELIVERY_LIMIT,
    /** A confirmed release counts as a delivery, also for the next leader. */
    RELEASE_IS_COUNTED,
    /** A confirmed release starts the retry backoff, also for the next leader. The backoff doubles up to its maximum. */
    RETRY_BACKOFF,
    /** A dead-letter record belongs to a job that was delivered and not accepted, in a group that asks for such records. */
    NO_NEEDLESS_LETTER,
    /** A dead-letter record has its job's value exactly when the group asks for copies, unless the job is removed. */
    RIGHT_COPY,
    /** The counters of dead, dropped and expired jobs miss no job. */
    COUNTERS_MISS_NOTHING,
    /**
     * The counters have no further jobs. But removed markers and aborted records may count as expired, and each new
     * leader may count an expired offset again.
     */
    COUNTERS_ADD_NOTHING,
    /** With a backlog, no partition gets less than a tenth of the deliveries of another partition of its leader. */
    FAIR_SHARES,
    /** An ordered queue delivers a job only after all earlier jobs of its key in its partition are finished or dead. */
    KEY_ORDER,
    /** In an ordered queue, no two deliveries of one key in one partition are held at once, also across leaders. */
    KEY_OVERLAP,
    /** No job is delivered while a receipt's lock or confirmed extension lasts, even by the next leader. */
    RECEIPT_LOCK,
    /** No broker rejects an extension, accept or reject while the receipt's lock lasts. */
    RECEIPT_IS_HONORED,
    /** A delivery with a receipt counts, also for the next leader, unless the job is returned. */
    RECEIPT_IS_COUNTED,
    /** No request is confirmed for a receipt from before a redelivery, and no extension for a settled one. */
    STALE_RECEIPT,
    /** Repeating a receipt's confirmed accept is never rejected. */
    ACCEPT_IS_REPEATABLE
}
