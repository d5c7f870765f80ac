package io.gokafka.kit.queue;

/** What the faults of a run can cause without a defect of the broker. Each allowance weakens the rules that it names. */
public enum Allowance {
    /**
     * Answers to fetches get lost, so a job can use up its deliveries unseen: {@link QueueRule#NO_NEEDLESS_LETTER},
     * {@link QueueRule#NOTHING_LOST}.
     */
    LOST_DELIVERIES,
    /**
     * Locks end while Kafka's client fetches ahead. An acknowledgement can then end the same worker's next lock, whose
     * delivery the client hands out afterwards: {@link QueueRule#NO_RETURN}, {@link QueueRule#RETRY_BACKOFF}.
     */
    LATE_ACKNOWLEDGEMENTS,
    /**
     * A new leader takes the rest of a backoff or of a lock from a wall clock that jumps: {@link
     * QueueRule#RETRY_BACKOFF}, {@link QueueRule#KEY_OVERLAP}, {@link QueueRule#RECEIPT_LOCK}, {@link
     * QueueRule#RECEIPT_IS_HONORED}.
     */
    CLOCK_JUMPS,
    /** Each new leader can count a dead job again: {@link QueueRule#COUNTERS_ADD_NOTHING}. */
    REPEATED_DEATHS,
    /** Compaction removes markers and aborted records, although all jobs stay: {@link QueueRule#COUNTERS_ADD_NOTHING}. */
    REMOVED_MARKERS,
    /** Compaction removes jobs that no worker saw, so the history lacks those jobs: {@link QueueRule#COUNTERS_ADD_NOTHING}. */
    UNSEEN_JOBS
}
