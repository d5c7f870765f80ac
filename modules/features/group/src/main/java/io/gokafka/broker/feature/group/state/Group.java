package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.GroupState;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one group. Only {@link #apply} changes it, and the other methods return views. Confined to the thread of its {@link
 * GroupsState}.
 */
public final class Group {
    private static final int TYPICAL_NAME_LENGTH = 249;
    private static final PendingOffsets NOTHING_PENDING = new PendingOffsets();

    private final String name;
    private final SortedMap<String, Member> members = new TreeMap<>();
    private final SortedMap<String, SortedSet<TopicPartition>> targets = new TreeMap<>();
    private final SortedMap<TopicPartition, StoredOffset> offsets = new TreeMap<>();

    /** The member that owns or is still revoking each partition. Derived from the members. */
    private Map<TopicPartition, Holder> holders = new HashMap<>();

    /** The member IDs of static members, by instance ID. Derived from the members. */
    private final Map<String, String> instances = new HashMap<>();

    private GroupHeader header = GroupHeader.NONE;

    /** The empty instance is shared and never modified, because most groups have no pending offsets. */
    private PendingOffsets pending = NOTHING_PENDING;

    private Optional<ClassicGeneration> classic = Optional.empty();

    /** Present for a share group, whose only other state is {@link #shareMembers}. */
    private Optional<Integer> shareEpoch = Optional.empty();

    /** The empty map is shared and never modified, because most groups are not share groups. */
    private SortedMap<String, ShareMember> shareMembers = Collections.emptySortedMap();

    /** The estimated heap size of everything but the pending offsets. */
    private long bytes;

    /** A partition's owner, and its epoch when it was assigned the partition. */
    private record Holder(String memberId, int since) {}

    public Group(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public GroupHeader header() {
        return header;
    }

    /** The last completed generation of a classic group. */
    public Optional<ClassicGeneration> classic() {
        return classic;
    }

    public boolean isShare() {
        return shareEpoch.isPresent();
    }

    public Optional<Integer> shareEpoch() {
        return shareEpoch;
    }

    public SortedMap<String, ShareMember> shareMembers() {
        return shareMembers.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(shareMembers);
    }

    /** The members of a consumer-protocol group. */
    public SortedMap<String, Member> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    public Optional<Member> member(String id) {
        return Optional.ofNullable(members.get(id));
    }

    /** The ID of the static member with this instance ID, even if it has left temporarily. */
    public Optional<String> memberIdOf(String instanceId) {
        return Optional.ofNullable(instances.get(instanceId));
    }

    /** A copy of the group with the changes applied. */
    public Group with(List<GroupRecord> changes) {
        Group copy = new Group(name);
        records().forEach(copy::apply);
        changes.forEach(copy::apply);
        return copy;
    }

    public SortedMap<String, SortedSet<TopicPartition>> targets() {
        return Collections.unmodifiableSortedMap(targets);
    }

    public SortedSet<TopicPartition> target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSets.NONE);
    }

    public SortedMap<TopicPartition, StoredOffset> offsets() {
        return Collections.unmodifiableSortedMap(offsets);
    }

    /** The pending transactional offsets. */
    public PendingOffsets pending() {
        return pending;
    }

    /** The partitions with a committed or pending offset. */
    public Set<TopicPartition> partitions() {
        return pending.isEmpty() ? offsets().keySet() : PartitionSets.union(offsets.keySet(), pending.partitions());
    }

    /** The member that owns the partition or is still revoking it. */
    public Optional<String> holderOf(TopicPartition partition) {
        return Optional.ofNullable(holders.get(partition)).map(Holder::memberId);
    }

    /**
     * Whether a member has held a partition continuously since an epoch (KIP-1251).
     *
     * <p>The epoch of an assignment is derived during replay, and is not stored. After loading a snapshot it is the member's epoch in that
     * snapshot, which can only reject more commits.
     */
    public boolean hasHeldSince(String memberId, TopicPartition partition, int epoch) {
        Holder holder = holders.get(partition);
        return holder != null && holder.memberId.equals(memberId) && holder.since <= epoch;
    }

    /** Whether the group does not exist. */
    public boolean isAbsent() {
        return members.isEmpty()
                && targets.isEmpty()
                && offsets.isEmpty()
                && pending.isEmpty()
                && classic.isEmpty()
                && shareEpoch.isEmpty()
                && shareMembers.isEmpty()
                && header.equals(GroupHeader.NONE);
    }

    /** Whether the name is unusually long. */
    public boolean hasLongName() {
        return name.length() > TYPICAL_NAME_LENGTH;
    }

    /** The characters by which the name exceeds a typical one, summed over the group's records, since each repeats it. */
    public long excess() {
        long records = isAbsent()
                ? 0
                : 1L + members.size() + shareMembers.size() + targets.size() + offsets.size() + pending.size();
        return hasLongName() ? records * (name.length() - TYPICAL_NAME_LENGTH) : 0;
    }

    public GroupState state() {
        if (members.isEmpty()) {
            return GroupState.EMPTY;
        }
        boolean stable =
                members.entrySet().stream().allMatch(m -> m.getValue().isStable(header.epoch(), target(m.getKey())));
        return stable ? GroupState.STABLE : GroupState.RECONCILING;
    }

    /** The group's estimated heap size; 0 if it does not exist. */
    public long bytes() {
        return isAbsent() ? 0 : bytesWhenEmpty() + bytes + pending.bytes();
    }

    /** The group's estimated heap size without members or offsets. */
    public long bytesWhenEmpty() {
        return HeapSize.ofEmptyGroup(name);
    }

    /** The heap growth from a change, in bytes. Ending a transaction adds none. */
    public long growthBy(GroupRecord change) {
        return switch (change) {
            case GroupRecord.Offset(var _, var partition, var offset) -> growthBy(partition, offset.orElse(null));
            case GroupRecord.Pending(var _, var _, var offset) -> HeapSize.ofPending(offset);
            case GroupRecord.Header(var _, var changed) ->
                HeapSize.ofHeader(changed.orElse(GroupHeader.NONE)) - HeapSize.ofHeader(header);
            case GroupRecord.Membership(var _, var id, var member) ->
                HeapSize.ofMember(id, member.orElse(null)) - HeapSize.ofMember(id, members.get(id));
            case GroupRecord.Target(var _, var id, var target) ->
                HeapSize.ofTarget(id, target.orElse(null)) - HeapSize.ofTarget(id, targets.get(id));
            case GroupRecord.Classic(var _, var generation) ->
                HeapSize.ofGeneration(generation) - HeapSize.ofGeneration(classic);
            case GroupRecord.ShareMembership(var _, var id, var member) ->
                HeapSize.ofShareMember(id, member.orElse(null)) - HeapSize.ofShareMember(id, shareMembers.get(id));
            case GroupRecord.End _, GroupRecord.ShareEpoch _, GroupRecord.Fence _ -> 0;
        };
    }

    private long growthBy(TopicPartition partition, @Nullable StoredOffset offset) {
        return HeapSize.ofOffset(name, partition, offset) - HeapSize.ofOffset(name, partition, offsets.get(partition));
    }

    public void apply(GroupRecord change) {
        if (!(change instanceof GroupRecord.Pending)) {
            bytes += growthBy(change);
        }
        switch (change) {
            case GroupRecord.Offset(var g, var partition, var offset) -> {
                put(offsets, partition, offset);
                pending.drop(partition);
            }
            case GroupRecord.Pending(var g, var partition, var offset) -> {
                pending = pending.isEmpty() ? new PendingOffsets() : pending;
                pending.put(partition, offset);
            }
            case GroupRecord.End end ->
                pending.end(end, (partition, offset) -> {
                    bytes += growthBy(partition, offset);
                    offsets.put(partition, offset);
                });
            case GroupRecord.Header(var g, var changed) -> header = changed.orElse(GroupHeader.NONE);
            case GroupRecord.Membership(var g, var id, var member) -> {
                Map<TopicPartition, Holder> held =
                        member.map(m -> holdersFor(id, m)).orElse(Map.of());
                release(id);
                put(members, id, member);
                holders.putAll(held);
                if (members.isEmpty()) {
                    holders = new HashMap<>(); // an emptied map would keep its table
                }
                member.flatMap(m -> m.identity().instanceId()).ifPresent(instance -> instances.put(instance, id));
            }
            case GroupRecord.Target(var g, var id, var partitions) -> put(targets, id, partitions);
            case GroupRecord.Classic(var g, var generation) -> classic = generation;
            case GroupRecord.ShareEpoch(var g, var epoch) -> shareEpoch = epoch;
            case GroupRecord.ShareMembership(var g, var id, var member) -> {
                shareMembers = shareMembers.isEmpty() ? new TreeMap<>() : shareMembers;
                put(shareMembers, id, member);
            }
            case GroupRecord.Fence _ -> {}
        }
    }

    /** The records that rebuild this state from scratch. */
    public List<GroupRecord> records() {
        List<GroupRecord> all = new ArrayList<>();
        if (!header.equals(GroupHeader.NONE)) {
            all.add(new GroupRecord.Header(name, Optional.of(header)));
        }
        classic.ifPresent(generation -> all.add(new GroupRecord.Classic(name, Optional.of(generation))));
        members.forEach((id, member) -> all.add(new GroupRecord.Membership(name, id, Optional.of(member))));
        shareEpoch.ifPresent(_ -> all.add(new GroupRecord.ShareEpoch(name, shareEpoch)));
        shareMembers.forEach((id, member) -> all.add(new GroupRecord.ShareMembership(name, id, Optional.of(member))));
        targets.forEach((id, target) -> all.add(new GroupRecord.Target(name, id, Optional.of(target))));
        offsets.forEach((partition, offset) -> all.add(new GroupRecord.Offset(name, partition, Optional.of(offset))));
        pending.partitions()
                .forEach(partition -> pending.of(partition)
                        .forEach(offset -> all.add(new GroupRecord.Pending(name, partition, offset))));
        return all;
    }

    private void release(String memberId) {
        Member before = members.get(memberId);
        if (before != null) {
            before.identity().instanceId().ifPresent(name -> instances.remove(name, memberId));
            before.assigned().forEach(p -> release(memberId, p));
            before.revoking().forEach(p -> release(memberId, p));
        }
    }

    private void release(String memberId, TopicPartition partition) {
        holders.computeIfPresent(partition, (_, holder) -> holder.memberId.equals(memberId) ? null : holder);
    }

    /** A partition keeps its assignment epoch until the member has revoked it or left temporarily. */
    private Map<TopicPartition, Holder> holdersFor(String memberId, Member next) {
        Set<TopicPartition> assignedBefore = member(memberId)
                .filter(before -> !before.isAway())
                .map(Member::assigned)
                .orElse(PartitionSets.NONE);
        Holder fresh = new Holder(memberId, next.epoch());
        Map<TopicPartition, Holder> held = new HashMap<>();
        next.assigned().forEach(p -> held.put(p, assignedBefore.contains(p) ? keptOr(fresh, p) : fresh));
        next.revoking().forEach(p -> held.put(p, keptOr(fresh, p)));
        return held;
    }

    private Holder keptOr(Holder fresh, TopicPartition partition) {
        Holder present = holders.get(partition);
        return present != null && present.memberId.equals(fresh.memberId) ? present : fresh;
    }

    // A present value replaces the entry, and an empty one removes it.
    private static <K, V> void put(Map<K, V> map, K key, Optional<V> value) {
        value.ifPresentOrElse(v -> map.put(key, v), () -> map.remove(key));
    }
}
