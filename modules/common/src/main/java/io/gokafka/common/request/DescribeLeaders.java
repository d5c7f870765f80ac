package io.gokafka.common.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.UUID;

/**
 * Asks a broker for state that only a partition's leader has. Inter-broker only.
 *
 * @param replica the broker that {@link Leader#needsReplica} and {@link Leader#blockingBytes} refer to
 * @param confirmed whether a majority of each partition's replicas must confirm the leadership after this request arrives. A replica that
 *     is still being filled does not count
 */
public record DescribeLeaders(List<Partition> partitions, BrokerId replica, boolean confirmed)
        implements InternalRequest<DescribeLeaders.Result> {
    public DescribeLeaders {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** A partition, identified by topic ID. */
    public record Partition(UUID topicId, int partition) {}

    /**
     * The leaders' state. A partition is omitted if the broker does not lead it, or if its leadership was not confirmed within two seconds.
     */
    public record Result(List<Leader> leaders) implements InternalResponse {
        public Result {
            leaders = List.copyOf(leaders);
        }
    }

    /**
     * A partition leader's state.
     *
     * @param needsReplica whether the requested replica is a voter, or is about to become one
     * @param deletableBelow the offset below which retention or a client has requested deletion, which may not be committed yet
     * @param recoveries the unclean elections still visible in the log, oldest first
     * @param blockingBytes if full disks are blocking a tiered partition's commits, so that the leader accepts no more records, the size of
     *     the entries that the requested replica is missing; otherwise 0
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
     * An unclean election or a cluster recovery.
     *
     * @param term the first term after it
     * @param offset the offset at which the log resumed; lost records may have had this offset or later ones
     * @param time in milliseconds since the epoch
     */
    public record Recovery(long term, long offset, long time) {}
}
