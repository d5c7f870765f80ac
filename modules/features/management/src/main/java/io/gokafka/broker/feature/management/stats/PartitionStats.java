package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.Metadata;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A partition in a stats snapshot.
 *
 * @param state its leader and replicas
 * @param logs the replicas as the responding brokers reported them
 * @param gaps the offsets that restores have skipped
 */
public record PartitionStats(String topic, Metadata.Partition state, List<ReplicaReport> logs, List<OffsetGap> gaps) {
    /** One broker's replica. */
    public record ReplicaReport(BrokerId broker, DescribeUsage.Log log) {}

    /**
     * This partition without a leader, if that broker responded and no replica is leading. A broker without a replica only knows the last
     * leader in the metadata, and nothing records there that a leader has lost its majority.
     */
    public PartitionStats confirmed() {
        boolean hasAnswered = false;
        for (ReplicaReport each : logs) {
            if (each.log().leads()) {
                return this;
            }
            hasAnswered |= isLedBy(each.broker());
        }
        return hasAnswered
                ? new PartitionStats(
                        topic,
                        new Metadata.Partition(
                                state.partition(), Optional.empty(), state.term(), state.replicas(), state.available()),
                        logs,
                        gaps)
                : this;
    }

    /** Whether any replica reported its offsets. If not, they are 0. */
    public boolean isKnown() {
        return !logs.isEmpty();
    }

    /** Whether the statistics come from a leader. A follower's may be behind. */
    public boolean isCurrent() {
        return logs.stream().anyMatch(each -> each.log().leads());
    }

    /** The first offset. */
    public long start() {
        return highest(DescribeUsage.Log::start);
    }

    /** The high watermark. */
    public long end() {
        return highest(DescribeUsage.Log::highWatermark);
    }

    /** The size of the largest replica. */
    public long bytes() {
        return highest(DescribeUsage.Log::bytes);
    }

    /** The size of one broker's replica; 0 when it has none. */
    public long bytesOn(BrokerId broker) {
        for (ReplicaReport each : logs) {
            if (each.broker().equals(broker)) {
                return each.log().bytes();
            }
        }
        return 0;
    }

    /** Whether this broker is the leader. */
    public boolean isLedBy(BrokerId broker) {
        return state.leader().isPresent() && state.leader().get().equals(broker);
    }

    /** How many replicas are not in sync. */
    public int missing() {
        return state.replicas().size() - state.available().size();
    }

    /** Whether the partition has a leader but is missing a replica. */
    public boolean isUnderReplicated() {
        return state.leader().isPresent() && missing() > 0;
    }

    /**
     * Whether {@code acks=all} cannot succeed. It needs a leader, a majority, and {@code minInSync} replicas if the partition has that
     * many.
     */
    public boolean isUnderMinIsr(int minInSync) {
        int replicas = state.replicas().size();
        return state.leader().isEmpty()
                || state.available().size() < Math.max(replicas / 2 + 1, Math.min(minInSync, replicas));
    }

    String name() {
        return topic + "-" + state.partition();
    }

    private long highest(ToLongFunction<DescribeUsage.Log> value) {
        long highest = 0;
        for (ReplicaReport each : logs) {
            highest = Math.max(highest, value.applyAsLong(each.log()));
        }
        return highest;
    }
}
