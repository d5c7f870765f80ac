package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import java.util.Optional;
import java.util.SortedSet;

/** A stored change to a group. An empty value removes what the other components identify. {@link GroupRecordCodec} defines the format. */
public sealed interface GroupRecord {
    /** The group that changes. */
    String group();

    /** A committed offset. It also drops the partition's pending offsets. */
    record Offset(String group, TopicPartition partition, Optional<StoredOffset> offset) implements GroupRecord {}

    /** A pending transactional offset, which replaces any earlier one from the same producer. */
    record Pending(String group, TopicPartition partition, PendingOffset offset) implements GroupRecord {}

    /**
     * The end of a transaction, which applies or drops its pending offsets.
     *
     * @param producerId the transaction's producer
     * @param producerEpoch the producer's epoch from now on
     * @param transaction the transaction's number, or 0 for whichever is open
     * @param commits whether the offsets take effect
     */
    record End(String group, long producerId, short producerEpoch, long transaction, boolean commits)
            implements GroupRecord {}

    /** The group-wide state. */
    record Header(String group, Optional<GroupHeader> header) implements GroupRecord {}

    /** A member and its current assignment. */
    record Membership(String group, String memberId, Optional<Member> member) implements GroupRecord {}

    /** A member's target assignment. */
    record Target(String group, String memberId, Optional<SortedSet<TopicPartition>> partitions)
            implements GroupRecord {}

    /** The last complete generation of a classic group. */
    record Classic(String group, Optional<ClassicGeneration> generation) implements GroupRecord {}

    /** Makes the group a share group, and counts the changes of its members and their assignments. */
    record ShareEpoch(String group, Optional<Integer> epoch) implements GroupRecord {}

    /** Keeps workers out while the ordering mode changes. The group need not exist, so this is part of {@link GroupsState}, not of the group. */
    record Fence(String group, boolean isUp) implements GroupRecord {}

    /** A member of a share group. */
    record ShareMembership(String group, String memberId, Optional<ShareMember> member) implements GroupRecord {}
}
