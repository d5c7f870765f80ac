package io.gokafka.api.request;

import java.util.List;

/**
 * Keeps balance away from partitions, or hands them back. A partition is also pinned when an operator assigns or reassigns its replicas.
 * Repair replaces a lost replica of a pinned partition, too.
 *
 * @param topic the topic; {@code UNKNOWN_TOPIC} when it does not exist
 * @param partitions their numbers; empty for all partitions that the topic has now
 * @param unpin true to hand the partitions back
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

    /** The change is stored. */
    public record Result() implements Response {}
}
