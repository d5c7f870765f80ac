package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.migration.ConsumerAssignment;
import io.gokafka.broker.feature.group.migration.ConsumerSubscription;
import io.gokafka.broker.feature.group.state.ClassicTraits;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.PartitionSets;
import java.util.SortedSet;
import java.util.TreeSet;

/** What members of the classic protocol want and are given, between its bytes and values. Pure. */
public final class ClassicPayloads {
    private ClassicPayloads() {}

    /** The assignment of a member in the form that it understands. */
    public static byte[] assignment(Member member, ClassicTraits traits) {
        int version = ConsumerSubscription.read(traits.protocol().metadata()).version();
        return ConsumerAssignment.write(member.assigned(), version);
    }

    /** The topics of a consumer, as far as they can be read. */
    public static SortedSet<String> topics(byte[] metadata) {
        try {
            return ConsumerSubscription.read(metadata).topics();
        } catch (IllegalArgumentException unreadable) {
            return new TreeSet<>(); // people see the rest of the group
        }
    }

    /** The partitions of a consumer, as far as they can be read. */
    public static SortedSet<TopicPartition> partitions(byte[] assignment) {
        try {
            return ConsumerAssignment.read(assignment).partitions();
        } catch (IllegalArgumentException unreadable) {
            return PartitionSets.NONE;
        }
    }
}
