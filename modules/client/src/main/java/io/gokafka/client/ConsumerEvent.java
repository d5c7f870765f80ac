package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.Failure;
import io.gokafka.client.cluster.Leader;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A message from another thread to the consumer's thread, which alone changes the consumer's state. */
sealed interface ConsumerEvent {
    /** Wakes the consumer's thread because external state has changed. */
    record Nudge() implements ConsumerEvent {}

    /**
     * A fetch has completed.
     *
     * @param broker the broker that it was sent to
     * @param reserved the bytes reserved for its response
     * @param parts the outcome for each partition
     */
    record Fetched(HostPort broker, int reserved, List<Part> parts) implements ConsumerEvent {}

    /**
     * What a fetch requested from one partition.
     *
     * @param leader the leader, if the fetch was sent to it
     */
    record Wanted(PartitionState state, int generation, long offset, Optional<Leader> leader) {}

    /** The outcome of a fetch for one partition. */
    sealed interface Part {
        /** What was requested. */
        Wanted wanted();

        /** The fetch succeeded, with or without new records. */
        record Records(Wanted wanted, FetchedChunk chunk, Optional<UUID> topicId) implements Part {}

        /** The fetch failed. */
        record Failed(Wanted wanted, Failure why) implements Part {}
    }

    /** A position was found. */
    record Positioned(PartitionState state, int generation, long offset) implements ConsumerEvent {}

    /** The position depends on an open transaction, so the lookup must be retried. */
    record Undecided(PartitionState state, int generation) implements ConsumerEvent {}

    /** A position was not found. */
    record NotPositioned(PartitionState state, int generation, RuntimeException why) implements ConsumerEvent {}
}
