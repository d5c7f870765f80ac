package io.gokafka.client;

/** What a partition's sender must do next. */
sealed interface SenderStep {
    /** Send this batch, which now counts as in flight. */
    record Transmit(ProducerBatch batch) implements SenderStep {}

    /** The oldest batch is in the log, so complete its futures. */
    record Acknowledge(ProducerBatch batch, AppendOutcome.Appended appended) implements SenderStep {}

    /** The oldest batch has failed and nothing is in flight, so decide how to continue with the waiting ones. */
    record Recover() implements SenderStep {}

    /** There has been no response for a while, so check for a new leader. */
    record CheckLeader() implements SenderStep {}

    /** Everything has been sent, and the producer is closed. */
    record Stop() implements SenderStep {}
}
