package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.migration.ConsumerAssignment;
import io.gokafka.broker.feature.group.migration.ConsumerSubscription;
import io.gokafka.broker.feature.group.state.ClassicTraits;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.PartitionSets;
import java.util.SortedSet;
import java.util.TreeSet;

/** Encodes and decodes the subscriptions and assignments of classic-protocol members. Pure. */
public final class ClassicPayloads {
    private ClassicPayloads() {}

    /** A member's assignment, in the format that it understands. */
    public static byte[] assignment(Member member, ClassicTraits traits) {
        int version = ConsumerSubscription.read(traits.protocol().metadata()).version();
        return ConsumerAssignment.write(member.assigned(), version);
    }

    /** A consumer's subscribed topics, if they can be parsed. */
    public static SortedSet<String> topics(byte[] metadata) {
        try {
            return ConsumerSubscription.read(metadata).topics();
        } catch (IllegalArgumentException unreadable) {
            return new TreeSet<>(); // the rest of the group can still be described
        }
    }

    /** A consumer's assigned partitions, if they can be parsed. */
    public static SortedSet<TopicPartition> partitions(byte[] assignment) {
        try {
            return ConsumerAssignment.read(assignment).partitions();
        } catch (IllegalArgumentException unreadable) {
            return PartitionSets.NONE;
        }
    }
}
