package io.gokafka.broker.admin;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Resets the offsets of a consumer group or share group in two steps, so that {@link #set} applies exactly what {@link #plan} showed. The
 * methods block and throw {@link RequestException}.
 */
public record GroupReset(ClusterAccess cluster, DescribeGroup.Result group) {
    /** Where the group resumes. */
    public sealed interface Target {
        /** The earliest offset, the latest offset or a timestamp. */
        record Found(ListOffsets.Query query) implements Target {}

        /** A single offset, which must exist in every selected partition. */
        record Offset(long offset) implements Target {}

        /** A relative move, backward if negative. It stops at either end of a partition. */
        record Shift(long offsets) implements Target {}

        /** An explicit offset per partition. An offset that has since been deleted means the log start offset. */
        record Listed(Map<TopicPartition, Long> offsets) implements Target {}

        /** The current positions of another group. */
        record OtherGroup(String name) implements Target {}
    }

    /**
     * The reset of one partition.
     *
     * @param before the committed offset, if any
     * @param next the first unread offset that the partition still has
     * @param after the new offset
     * @param step how many offsets the group skips, or rereads if negative, not counting a restore's gaps
     */
    public record Move(TopicPartition partition, Optional<Long> before, long next, long after, long step) {}

    /**
     * Computes the new offsets without changing anything.
     *
     * @param chosen the partitions; if empty, those that the target lists, or else all of the group's
     * @param limit the maximum number of partitions
     */
    public List<Move> plan(List<TopicPartition> chosen, Target target, int limit) {
        Map<TopicPartition, Long> before = GroupPositions.of(cluster, group);
        Optional<Map<TopicPartition, Long>> listed = switch (target) {
            case Target.Listed given -> Optional.of(given.offsets());
            case Target.OtherGroup(String name) ->
                Optional.of(GroupPositions.of(cluster, cluster.ask(new DescribeGroup(name))));
            case Target.Found _, Target.Offset _, Target.Shift _ -> Optional.empty();
        };
        SortedSet<TopicPartition> partitions =
                new TreeSet<>(chosen.isEmpty() ? listed.orElse(before).keySet() : chosen);
        listed.ifPresent(offsets -> partitions.retainAll(offsets.keySet()));
        SortedSet<String> lacking =
                chosen.stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
        partitions.forEach(where -> lacking.remove(where.topic()));
        if (listed.isPresent() && (partitions.isEmpty() || !lacking.isEmpty())) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the source to reset from has no offsets"
                            + (lacking.isEmpty() ? "" : " for the selected partitions of " + String.join(", ", lacking))
                            + "; nothing was changed");
        }
        if (partitions.isEmpty() || partitions.size() > limit) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the group has offsets for " + partitions.size() + " partitions; specify a topic");
        }
        return ClusterAccess.each(
                partitions,
                where -> move(
                        where,
                        before.getOrDefault(where, GroupPositions.NO_COMMIT),
                        target,
                        listed.orElse(Map.of()).getOrDefault(where, GroupPositions.NO_COMMIT)));
    }

    private Move move(TopicPartition where, long committed, Target target, long listed) {
        long start = cluster.start(where);
        ListOffsets.Result latest = cluster.latest(where);
        long end = Math.max(start, latest.offset());
        // After the delivery delay is raised, a group can be past the end offset that brokers report.
        long next = Math.max(committed, start);
        long after = switch (target) {
            case Target.Found(ListOffsets.Query query) -> cluster.offset(where, query);
            case Target.Offset(long offset) -> checked(where, offset, start, end);
            case Target.Listed _ -> checked(where, Math.max(start, listed), start, end);
            case Target.Shift(long offsets) -> next + Math.clamp(offsets, start - next, Math.max(0, end - next));
            case Target.OtherGroup _ -> Math.max(listed, start);
        };
        long step =
                OffsetGap.countOutside(latest.gaps(), next, after) - OffsetGap.countOutside(latest.gaps(), after, next);
        return new Move(where, Optional.of(committed).filter(offset -> offset >= 0), next, after, step);
    }

    /** An out-of-range offset would make the consumers jump to the start or the end. */
    private static long checked(TopicPartition where, long offset, long start, long end) {
        if (offset < start || offset > end) {
            throw new RequestException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset " + offset + " is out of range for " + where + " (" + start + " to " + end
                            + "); choose an offset in that range or another partition; nothing was changed");
        }
        return offset;
    }

    /** Sets the offsets of an empty group, creating it if necessary. */
    public static void set(ClusterAccess cluster, String group, boolean isShare, Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Failure> failures = isShare
                ? cluster.ask(new AlterShareOffsets(group, offsets)).failures()
                : cluster.ask(new CommitOffsets(
                                group,
                                Optional.empty(),
                                offsets.entrySet().stream()
                                        .collect(Collectors.toMap(
                                                Map.Entry::getKey, each -> CommittedOffset.of(each.getValue())))))
                        .failures();
        int done = offsets.size() - failures.size();
        failures.forEach((where, failure) -> {
            throw new RequestException(
                    failure.code(),
                    "failed to set the offset for " + where + ": " + failure.message()
                            + (done > 0 ? "; " + done + " of " + offsets.size() + " offsets were set" : ""));
        });
    }
}
