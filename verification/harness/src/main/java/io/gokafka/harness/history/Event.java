package io.gokafka.harness.history;

import io.gokafka.api.TopicPartition;

/**
 * One thing that a client did or was told. Times are nanoseconds since the run began, of the harness's monotonic clock, taken
 * before an operation begins and after it ended: operations whose times do not overlap are ordered.
 */
public sealed interface Event {
    /** When it happened. */
    long at();

    /** The client, for people: unique in a run. */
    String client();

    /** How a producer sends; decides what it may expect. */
    enum Mode {
        /** {@code acks=all}, idempotent: acknowledged is durable, none twice, in the order of sending. */
        IDEMPOTENT,
        /** {@code acks=all}, not idempotent, one request at a time: durable; may be there twice. */
        ALL,
        /** {@code acks=all}, not idempotent, each request sent once, one at a time: durable, and none twice but by a broker's fault. */
        ONCE,
        /** {@code acks=leader}: acknowledged may be lost with the leader. */
        LEADER,
        /** {@code acks=none}: anything may be lost. */
        NONE
    }

    /**
     * A value was handed to a producer.
     *
     * @param value unique in the run
     * @param sequence 0, 1, 2 ... of this client in this partition, in the order of sending
     */
    record Sent(long at, String client, TopicPartition partition, Value value, long sequence, Mode mode)
            implements Event {}

    /** The producer was told that a value is in the log; the offset is -1 when it was not told where. */
    record Acknowledged(long at, String client, TopicPartition partition, Value value, long offset) implements Event {}

    /**
     * The producer was told that a value could not be sent.
     *
     * @param known whether it is certain that it was not written; else the outcome is unknown
     * @param expired whether the value had reached the delivery timeout of a Kafka producer
     */
    record Failed(
            long at,
            String client,
            TopicPartition partition,
            Value value,
            boolean known,
            boolean expired,
            String reason)
            implements Event {
        /** A failure other than a delivery timeout. */
        public Failed(long at, String client, TopicPartition partition, Value value, boolean known, String reason) {
            this(at, client, partition, value, known, false, reason);
        }
    }

    /**
     * A reader begins at an offset: what it reads next is the first record there or after it. A reader that is moved, or a
     * group's member that is given a partition, says so before it reads on.
     */
    record Positioned(long at, String client, TopicPartition partition, long offset) implements Event {}

    /** A leader was asked at {@code begun} where a partition ends, and told the offset after the last committed record. */
    record EndTold(long at, String client, TopicPartition partition, long offset, long begun) implements Event {}

    /** A reader was shown a value at an offset. */
    record Read(long at, String client, TopicPartition partition, long offset, Value value) implements Event {}

    /** A group's member is about to commit an offset. */
    record Committing(long at, String client, String group, TopicPartition partition, long offset) implements Event {}

    /** The commit was acknowledged. {@code begun} is the time of its {@link Committing}. */
    record Committed(long at, String client, String group, TopicPartition partition, long offset, long begun)
            implements Event {}

    /** The commit was refused, or its outcome is unknown. */
    record CommitFailed(
            long at, String client, String group, TopicPartition partition, long offset, boolean known, String reason)
            implements Event {}

    /** Somebody asked for the committed offset of a group at {@code begun} and was told; -1 when there is none. */
    record CommittedRead(long at, String client, String group, TopicPartition partition, long offset, long begun)
            implements Event {}

    /**
     * A group's member was given a partition, and asked at {@code begun} or later where to go on: at the group's committed offset or,
     * where there is none, at the first one.
     */
    record Resumed(long at, String client, String group, TopicPartition partition, long offset, long begun)
            implements Event {}

    /** A topic is about to be deleted: from here on what it had may be gone. */
    record Deleting(long at, String client, String topic) implements Event {}

    /**
     * A producer with a transactional id may begin: from now on, nothing that earlier ones of that id do may take effect.
     *
     * @param id the transactional id
     */
    record TookOver(long at, String client, String id) implements Event {}

    /** A transaction begins. What its client sends and commits from now on belongs to it, until the next one begins. */
    record Begun(long at, String client) implements Event {}

    /** The client is about to commit its transaction, or to abort it. */
    record Ending(long at, String client, boolean commit) implements Event {}

    /** How a transaction ended, as its client was told. */
    enum Outcome {
        COMMITTED,
        ABORTED,
        /** It may be either. */
        UNKNOWN
    }

    /** The client was told how its transaction ended, or gave it up. */
    record Ended(long at, String client, Outcome outcome) implements Event {}

    /**
     * A value that was sent is the result of the record at an offset of another partition. Who sends it commits the offset after that
     * record for {@code group} in the same transaction.
     */
    record Made(long at, String client, Value value, String group, TopicPartition input, long offset)
            implements Event {}

    /** A reader begins that is to be shown only what is committed ({@code read_committed}). */
    record CommittedOnly(long at, String client) implements Event {}

    /** Somebody was told the last stable offset of a partition, and after that its high watermark. */
    record StableTold(long at, String client, TopicPartition partition, long stable, long end) implements Event {}

    /** A producer has got a new epoch or producer id by itself. {@code from} and {@code to} are for people. */
    record EpochRaised(long at, String client, String from, String to) implements Event {}

    /**
     * A producer has had an error after which it cannot be used.
     *
     * @param fenced whether the error says that the coordinator has raised the producer's epoch
     */
    record Fatal(long at, String client, boolean fenced, String reason) implements Event {}

    /** A fault is about to begin, or has ended. Planned changes, as moves, are no disturbance. */
    record Disturbance(long at, String client, boolean begins) implements Event {}

    /** A fault began or ended; for people who read a window of the history. */
    record Fault(long at, String client, String what) implements Event {}
}
