package io.gokafka.api.request;

import java.util.List;

/**
 * Excludes partitions from automatic balancing, or includes them again. A partition is also pinned when an operator assigns or reassigns
 * its replicas. Repair still replaces a pinned partition's lost replicas.
 *
 * @param topic the topic; {@code UNKNOWN_TOPIC} if it does not exist
 * @param partitions the partition numbers; empty for all of the topic's current partitions
 * @param unpin true to unpin the partitions
 */
public record PinPartitions(String topic, List<Integer> partitions, boolean unpin)
        implements Request<PinPartitions.Result> {
    public PinPartitions {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change has been committed. */
    public record Result() implements Response {}
}
