package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A change of a group, as it is stored; an empty value removes what the rest names. {@link GroupRecordCodec} has the
 * bytes.
 */
public sealed interface GroupRecord {
    /** The group that changes. */
    String group();

    /** Where the group goes on reading a partition; drops the offsets of the partition that wait for the end of a transaction. */
    record Offset(String group, TopicPartition partition, Optional<StoredOffset> offset) implements GroupRecord {}

    /** An offset that waits for the end of a transaction; it takes the place of an earlier one of the same producer. */
    record Pending(String group, TopicPartition partition, PendingOffset offset) implements GroupRecord {}

    /**
     * A transaction has ended: the offsets that wait for it take effect, or are dropped.
     *
     * @param producerId its producer
     * @param producerEpoch the producer's epoch from now on
     * @param transaction the transaction's number; 0 for whichever is open
     * @param commits whether the offsets take effect
     */
    record End(String group, long producerId, short producerEpoch, long transaction, boolean commits)
            implements GroupRecord {}

    /** The group as a whole. */
    record Header(String group, Optional<GroupHeader> header) implements GroupRecord {}

    /** A member and what it has. */
    record Membership(String group, String memberId, Optional<Member> member) implements GroupRecord {}

    /** What a member shall have. */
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
