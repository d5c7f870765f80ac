package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicHeapSize;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Estimates the heap size of a group's parts in bytes. A character counts as two bytes, and an absent part as zero. */
public final class HeapSize {
    private static final int GROUP = 450;
    private static final int OFFSET = 104;
    private static final int PENDING_OFFSET = 250;
    private static final int HEADER = 200;
    private static final int TOPIC = 120;

    /** Includes the session that the leader keeps. */
    private static final int MEMBER = 900;

    /** One entry of a set of partitions. */
    private static final int PARTITION = 50;

    /** A snapshot repeats the names in each record. With names up to this length, the snapshot is no larger than the heap of the state. */
    private static final int TYPICAL_NAMES_LENGTH = 64;

    private HeapSize() {}

    /** A group without members and offsets. */
    public static long ofEmptyGroup(String name) {
        return GROUP + text(name);
    }

    static long ofOffset(String group, TopicPartition partition, @Nullable StoredOffset stored) {
        return stored == null ? 0 : ofOffset(group, partition, stored.offset().metadata());
    }

    /** A committed offset with this metadata. */
    public static long ofOffset(String group, TopicPartition partition, String metadata) {
        return OFFSET
                + text(metadata)
                + Math.max(0, group.length() + partition.topic().length() - TYPICAL_NAMES_LENGTH);
    }

    static long ofPending(PendingOffset pending) {
        return PENDING_OFFSET + text(pending.offset().offset().metadata());
    }

    static long ofHeader(GroupHeader header) {
        return header.equals(GroupHeader.NONE)
                ? 0
                : HEADER
                        + topics(header.partitionCounts().keySet())
                        + topics(header.topics().keySet());
    }

    static long ofTarget(String memberId, @Nullable Set<TopicPartition> target) {
        return target == null ? 0 : HEADER + text(memberId) + partitions(target);
    }

    /** A member's partitions also appear in the group's index of owners, and in its session. */
    static long ofMember(String id, @Nullable Member member) {
        if (member == null) {
            return 0;
        }
        Identity who = member.identity();
        return MEMBER
                + text(id)
                + text(who.clientId())
                + text(who.instanceId().orElse(""))
                + text(who.rack().orElse(""))
                + topics(member.subscription().topics())
                + text(member.subscription().pattern().orElse(""))
                + 3 * (partitions(member.assigned()) + partitions(member.revoking()))
                + member.classic()
                        .map(traits -> ClassicHeapSize.of(traits.protocols()))
                        .orElse(0L);
    }

    static long ofShareMember(String id, @Nullable ShareMember member) {
        return member == null
                ? 0
                : MEMBER
                        + text(id)
                        + text(member.clientId())
                        + text(member.rack().orElse(""))
                        + topics(member.topics())
                        + 2 * partitions(member.assigned());
    }

    static long ofGeneration(Optional<ClassicGeneration> generation) {
        return generation.map(ClassicHeapSize::of).orElse(0L);
    }

    private static long topics(Set<String> names) {
        return names.stream().mapToLong(name -> TOPIC + name.length()).sum();
    }

    private static long partitions(Set<TopicPartition> partitions) {
        return (long) PARTITION * partitions.size();
    }

    private static long text(String text) {
        return 2L * text.length();
    }
}
