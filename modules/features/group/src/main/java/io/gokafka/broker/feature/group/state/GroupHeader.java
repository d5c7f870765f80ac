package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.coordinator.TopicMark;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Group-wide state. The target assignment is computed in the decision that changes the epoch, so it needs no epoch of its own, although
 * KIP-848 allows one.
 *
 * @param epoch counts changes to the members, their subscriptions and the topics' partitions; initially 0
 * @param emptySince when the last member left, in epoch milliseconds; 0 if the group has members or never had any
 * @param partitionCounts the subscribed topics that exist, with the partition counts that the target was computed for
 * @param topics the topics that the names in targets and assignments refer to. A deleted topic stays until no member holds any of its
 *     partitions. Empty in a version 1 record
 */
public record GroupHeader(
        int epoch, long emptySince, SortedMap<String, Integer> partitionCounts, Map<String, TopicMark> topics) {
    /** The header of a group that has never had a member. */
    public static final GroupHeader NONE = new GroupHeader(0, 0, new TreeMap<>());

    /** Replaces the topics while some targets are unwritten. No topic has this name, so the group counts as outdated. */
    private static final SortedMap<String, Integer> UNFINISHED = new TreeMap<>(Map.of("", 0));

    public GroupHeader {
        partitionCounts = Collections.unmodifiableSortedMap(new TreeMap<>(partitionCounts));
        topics = Collections.unmodifiableSortedMap(new TreeMap<>(topics));
    }

    /** A header without topic IDs. */
    public GroupHeader(int epoch, long emptySince, SortedMap<String, Integer> partitionCounts) {
        this(epoch, emptySince, partitionCounts, Map.of());
    }

    /** This header, marked as still missing some targets; see {@code PartialRebalance}. */
    public GroupHeader unfinished() {
        return new GroupHeader(epoch, emptySince, UNFINISHED, topics);
    }

    public boolean isUnfinished() {
        return partitionCounts.equals(UNFINISHED);
    }

    /** Whether members must still revoke a topic that is not in the target. */
    public boolean awaitsRevocation() {
        return topics.size() > partitionCounts.size();
    }
}
