package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.UUID;

/**
 * Asks a broker for what only the leader of a partition knows. For brokers among themselves.
 *
 * @param replica the broker that {@link Leader#needsReplica} and {@link Leader#blockingBytes} speak of
 * @param confirmed whether a majority of each partition's replicas must confirm the leader after this request has arrived. A replica that is
 *     being filled confirms nothing
 */
@Internal
public record DescribeLeaders(List<Partition> partitions, BrokerId replica, boolean confirmed)
        implements Request<DescribeLeaders.Result> {
    public DescribeLeaders {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** A partition, by its topic's id. */
    public record Partition(UUID topicId, int partition) {}

    /** The answer. A partition is missing when the broker does not lead it, or was not confirmed within two seconds. */
    public record Result(List<Leader> leaders) implements Response {
        public Result {
            leaders = List.copyOf(leaders);
        }
    }

    /**
     * What the leader of a partition knows.
     *
     * @param needsReplica whether the replica of the request votes, or is about to vote
     * @param deletableBelow retention or a client has asked to delete the records below this offset. The deletion may not be committed yet
     * @param recoveries the unclean elections that the log still shows, oldest first
     * @param blockingBytes the size of the entries that the replica of the request lacks, while full disks block the commits of a tiered
     *     partition. The leader takes no more records then. Otherwise 0
     */
    public record Leader(
            Partition partition,
            boolean needsReplica,
            long deletableBelow,
            List<Recovery> recoveries,
            long blockingBytes) {
        public Leader {
            recoveries = List.copyOf(recoveries);
        }
    }

    /**
     * An unclean election, or a recovery of the cluster.
     *
     * @param term the first term afterwards
     * @param offset where the log went on. Lost records may have had this offset and later ones
     * @param time in milliseconds since 1970
     */
    public record Recovery(long term, long offset, long time) {}
}
