package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.limit.Use;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.decision.TopicDecisions;
import io.gokafka.common.memory.MemoryAccount;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Rejects new partitions that would not fit in a broker's heap. The metadata leader applies its own limit to all brokers. Internal topics,
 * reassignments and repairs are exempt, and a broker opens all its partitions even above the limit.
 *
 * <p>Threading: thread-safe and non-blocking.
 */
public final class PartitionLimit {
    /**
     * An idle replica takes up to 16 KiB of heap, with its part of the metadata and of the statistics. The rest is room for the elections after a
     * broker's failure. Without that room, long garbage collections look like further failures, and the elections never end.
     */
    private static final int REPLICA_BYTES = 24 << 10;

    /** The replicas may take half of the heap. */
    private static final int HEAP_FOR_A_REPLICA = 2 * REPLICA_BYTES;

    private static final String UNIT = "partitions (max-partitions-per-broker)";
    private static final StateLimit.Kind PARTITIONS = new StateLimit.Kind(
            "partitions",
            "partitions",
            "Use fewer partitions, delete topics, or add brokers. If max-partitions-per-broker is set, it overrides the heap-based limit.");

    private final long max;
    private final FairShare fair;
    private final Supplier<Use> own;
    private final StateLimit limit;
    private volatile ReplicaCounts counts = new ReplicaCounts(ClusterImage.EMPTY);

    PartitionLimit(long max, FairShare fair, BrokerId self, Supplier<ClusterImage> image) {
        this.max = max;
        this.fair = fair;
        this.own = () -> countsOf(image.get()).on(self);
        this.limit = new StateLimit(
                PARTITIONS, () -> (double) own.get().total() / max, () -> fair.describeLargest(own.get()));
    }

    /** No limit, for metadata that is used outside a broker. */
    static PartitionLimit unbounded() {
        return new PartitionLimit(Integer.MAX_VALUE, FairShare.NONE, new BrokerId("none"), () -> ClusterImage.EMPTY);
    }

    /**
     * Installs the limit on a broker's metadata. Call this before the first request.
     *
     * @param setting the value of {@code max-partitions-per-broker}
     * @return the limit for the broker's status and metrics
     */
    public static StateLimit install(ClusterMetadata metadata, BrokerId self, int setting) {
        long max = setting > 0 ? setting : MemoryAccount.HEAP.partOfHeap(HEAP_FOR_A_REPLICA);
        PartitionLimit partitions = new PartitionLimit(
                max, metadata.fairShares().of(ResourceType.TOPIC, REPLICA_BYTES), self, metadata::image);
        metadata.fairShares().countHeap(() -> partitions.own.get().total() * REPLICA_BYTES);
        metadata.limitPartitions(partitions);
        return partitions.limit;
    }

    /**
     * Throws {@code STATE_LIMIT_REACHED} unless the topic's team has room on each broker.
     *
     * @param added for each partition, the brokers that get a new replica
     */
    void check(ClusterImage image, String topic, List<List<BrokerId>> added) {
        ReplicaCounts present = countsOf(image);
        Map<BrokerId, Long> byBroker = added.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(broker -> broker, LinkedHashMap::new, Collectors.counting()));
        byBroker.forEach((broker, count) -> fair.check(topic, count, max, present.on(broker))
                .ifPresent(shortage -> {
                    throw limit.refusal(
                            ErrorCode.STATE_LIMIT_REACHED,
                            "new partitions for topic '" + topic + "'",
                            "broker " + broker + " would get " + count + " more, but " + shortage.describe(UNIT));
                }));
    }

    /** Applies the same check to the replicas that a higher replication factor adds. */
    void checkMoves(ClusterImage image, String topic, List<PlannedMove> moves) {
        check(
                image,
                topic,
                moves.stream()
                        .filter(move -> move.to().size() > move.from().size() && !image.isInternal(topic))
                        .map(move -> move.to().stream()
                                .filter(broker -> !move.from().contains(broker))
                                .toList())
                        .toList());
    }

    /** See {@code MetadataAccess.checkRoomForReplicas}. */
    void checkTotal(ClusterImage image, long added) {
        List<BrokerId> brokers = TopicDecisions.candidates(image);
        ReplicaCounts present = countsOf(image);
        long used =
                brokers.stream().mapToLong(broker -> present.on(broker).total()).sum();
        if (added > 0 && used + added > max * brokers.size()) {
            throw limit.refusal(
                    ErrorCode.STATE_LIMIT_REACHED,
                    added + (added == 1 ? " more replica" : " more replicas"),
                    (brokers.size() == 1 ? "the broker has " : "the " + brokers.size() + " brokers have ") + used
                            + (used == 1 ? " replica" : " replicas") + ", and the limit per broker is " + max + " "
                            + UNIT);
        }
    }

    private ReplicaCounts countsOf(ClusterImage image) {
        ReplicaCounts known = counts;
        if (!known.isOf(image)) {
            known = new ReplicaCounts(image);
            counts = known;
        }
        return known;
    }
}
