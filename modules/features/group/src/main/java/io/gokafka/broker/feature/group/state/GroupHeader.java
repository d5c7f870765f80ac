package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.coordinator.TopicMark;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What concerns a group as a whole. The target assignment is computed in the decision that changes the epoch, so it
 * needs no epoch of its own (KIP-848 lets the two differ).
 *
 * @param epoch counts the changes of members, of their topics and of the topics' partitions; 0 before the first
 * @param emptySince when the last member left, milliseconds since 1970; 0 with members, or when there never was one
 * @param partitionCounts the topics that the members want and that exist, with the partition counts that the target is
 *     made for
 * @param topics which topics the names in targets and assignments stand for; a deleted topic stays until no member holds a partition
 *     of it. Empty before the feature level that keeps them
 */
public record GroupHeader(
        int epoch, long emptySince, SortedMap<String, Integer> partitionCounts, Map<String, TopicMark> topics) {
    /** Of a group that never had a member. */
    public static final GroupHeader NONE = new GroupHeader(0, 0, new TreeMap<>());

    /** Stands for the topics while targets are yet to be written: no topic has this name, so the group is outdated. */
    private static final SortedMap<String, Integer> UNFINISHED = new TreeMap<>(Map.of("", 0));

    public GroupHeader {
        partitionCounts = Collections.unmodifiableSortedMap(new TreeMap<>(partitionCounts));
        topics = Collections.unmodifiableSortedMap(new TreeMap<>(topics));
    }

    /** Without the ids of topics. */
    public GroupHeader(int epoch, long emptySince, SortedMap<String, Integer> partitionCounts) {
        this(epoch, emptySince, partitionCounts, Map.of());
    }

    /** The same, of a group that has yet to get some of its targets; see {@code PartialRebalance}. */
    public GroupHeader unfinished() {
        return new GroupHeader(epoch, emptySince, UNFINISHED, topics);
    }

    public boolean isUnfinished() {
        return partitionCounts.equals(UNFINISHED);
    }

    /** Whether members have yet to give up a topic that the target lacks. */
    public boolean awaitsRevocation() {
        return topics.size() > partitionCounts.size();
    }
}
