package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The planner's view of a cluster. Immutable.
 *
 * @param brokers every broker that has a replica or may get one
 */
public record Layout(List<Broker> brokers, List<Topic> topics) {
    /** What a plan may do with a broker. */
    public enum State {
        /** The broker can gain and lose replicas. */
        UP,
        /** The broker is down, drained or leaving. Rebalancing leaves its partitions alone. */
        AWAY,
        /** The broker's partitions are re-replicated onto other brokers. */
        LOST
    }

    /** What a plan may do with a partition. */
    public enum Freedom {
        /** Any change. */
        FREE,
        /** Only a lost replica is replaced. */
        REPAIR_ONLY,
        /** No change. The partition's replicas still count. */
        FIXED
    }

    /** A broker. One without a rack counts as its own rack. */
    public record Broker(BrokerId id, Optional<String> rack, State state, Disk disk) {}

    /** A disk, in bytes. The broker rejects records while less than {@code reserve} is free. */
    public record Disk(long total, long free, long reserve) {
        /** A disk of unknown size, which takes no replicas. */
        public static final Disk UNKNOWN = new Disk(0, 0, 0);
    }

    /** A topic, with its partitions in numeric order. */
    public record Topic(UUID id, String name, List<Partition> partitions) {}

    /**
     * A partition.
     *
     * @param replicas the preferred leader first; at least one
     * @param bytes the size of one replica
     */
    public record Partition(List<BrokerId> replicas, long bytes, Freedom freedom) {}
}
