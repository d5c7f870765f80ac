package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Summarizes the whole cluster. The responding broker queries the others, which takes up to a few seconds if one is unresponsive. */
public record DescribeStatus() implements Request<DescribeStatus.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The status.
     *
     * @param clusterId the cluster's ID
     * @param brokers its members, ordered by number
     * @param counts its numbers of topics, partitions and groups
     * @param rates traffic per second, over the last few seconds
     * @param moves the partitions that are being moved
     * @param attention problems that need an operator's attention, worst first, each in a sentence or two
     * @param balance the state of balancing and repair; empty without a metadata leader
     * @param links the links to other clusters; empty without a metadata leader
     * @param queues the share groups that have used a partition, sorted by name
     * @param backups empty if the broker has no object store and the cluster has no restore to report
     */
    public record Result(
            String clusterId,
            List<Broker> brokers,
            Counts counts,
            DescribeUsage.Traffic rates,
            List<Move> moves,
            List<String> attention,
            Optional<DescribeBalance.Result> balance,
            List<LinkSummary> links,
            List<QueueSummary> queues,
            Optional<BackupStatus> backups)
            implements Response {
        public Result {
            brokers = List.copyOf(brokers);
            moves = List.copyOf(moves);
            attention = List.copyOf(attention);
            links = List.copyOf(links);
            queues = List.copyOf(queues);
        }

        /** The bytes that all moves still have to copy. */
        public long bytesLeftToMove() {
            return moves.stream()
                    .mapToLong(move -> move.total() - move.copied())
                    .sum();
        }

        /** The estimated seconds until the last move finishes; empty while no progress is observed. */
        public OptionalLong secondsLeftToMove() {
            return moves.stream()
                    .flatMapToLong(move -> move.secondsLeft().stream())
                    .max();
        }

        /** A status without queues. */
        public Result(
                String clusterId,
                List<Broker> brokers,
                Counts counts,
                DescribeUsage.Traffic rates,
                List<Move> moves,
                List<String> attention,
                Optional<DescribeBalance.Result> balance,
                List<LinkSummary> links) {
            this(clusterId, brokers, counts, rates, moves, attention, balance, links, List.of(), Optional.empty());
        }

        /** A status with only the brokers, partitions and groups, and none of the features' reports. */
        public Result(
                String clusterId,
                List<Broker> brokers,
                Counts counts,
                DescribeUsage.Traffic rates,
                List<Move> moves,
                List<String> attention) {
            this(clusterId, brokers, counts, rates, moves, attention, Optional.empty(), List.of());
        }
    }

    /**
     * A broker.
     *
     * @param version empty if it has not reported its statistics, in which case its bytes, disk and rates are 0
     * @param replicas the number of replicas that it hosts
     * @param leaders the number of partitions that it leads
     * @param bytes the size of its logs on disk
     * @param rates its traffic per second
     */
    public record Broker(
            BrokerInfo info,
            String version,
            int replicas,
            int leaders,
            long bytes,
            DescribeUsage.Disk disk,
            DescribeUsage.Traffic rates) {}

    /**
     * Cluster-wide counts.
     *
     * @param topics excluding internal topics
     * @param partitions including those of internal topics
     * @param withoutLeader partitions that can be neither read nor written
     * @param underReplicated partitions that have a leader but are missing a replica
     * @param groups consumer groups
     */
    public record Counts(int topics, int partitions, int withoutLeader, int underReplicated, int groups) {}

    /**
     * A partition that is being moved.
     *
     * @param to its replicas after the move
     * @param copied the bytes that its new replicas have
     * @param total the bytes that they need
     * @param secondsLeft an estimate at the current rate, which all moves share; empty while no progress is observed
     */
    public record Move(
            TopicPartition partition, List<BrokerId> to, long copied, long total, OptionalLong secondsLeft) {}
}
