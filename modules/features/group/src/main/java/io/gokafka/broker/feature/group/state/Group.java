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
 * The state of one group. It changes in {@link #apply} only; all else are views. Belongs to the thread of its {@link
 * GroupsState}.
 */
public final class Group {
    private static final int USUAL_NAME = 249;
    private static final PendingOffsets NOTHING_PENDING = new PendingOffsets();

    private final String name;
    private final SortedMap<String, Member> members = new TreeMap<>();
    private final SortedMap<String, SortedSet<TopicPartition>> targets = new TreeMap<>();
    private final SortedMap<TopicPartition, StoredOffset> offsets = new TreeMap<>();

    /** Who has a partition, or has not yet given it up: derived from the members. */
    private Map<TopicPartition, Holder> holders = new HashMap<>();

    /** Ids of the static members by their names: derived from the members. */
    private final Map<String, String> instances = new HashMap<>();

    private GroupHeader header = GroupHeader.NONE;

    /** One that is empty is never changed: most groups have no others. */
    private PendingOffsets pending = NOTHING_PENDING;

    private Optional<ClassicGeneration> classic = Optional.empty();

    /** Present for a share group, which has nothing else but {@link #shareMembers}. */
    private Optional<Integer> shareEpoch = Optional.empty();

    /** An empty map is never changed: most groups are no share groups. */
    private SortedMap<String, ShareMember> shareMembers = Collections.emptySortedMap();

    /** The estimated heap of all parts but the pending offsets. */
    private long bytes;

    /** A member that holds a partition, and the member's epoch when it was assigned the partition. */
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

    /** The last complete generation, if it is a classic group. */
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

    /** The members of a consumer group whose coordinator assigns. */
    public SortedMap<String, Member> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    public Optional<Member> member(String id) {
        return Optional.ofNullable(members.get(id));
    }

    /** The id of the static member of this name, be it away or not. */
    public Optional<String> memberIdOf(String instanceId) {
        return Optional.ofNullable(instances.get(instanceId));
    }

    /** A copy with some changes; the group itself stays as it is. */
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

    /** Offsets that wait for the end of their transactions. */
    public PendingOffsets pending() {
        return pending;
    }

    /** The partitions that have an offset, or one that waits for the end of a transaction. */
    public Set<TopicPartition> partitions() {
        return pending.isEmpty() ? offsets().keySet() : PartitionSets.union(offsets.keySet(), pending.partitions());
    }

    /** The member that has the partition or has yet to give it up. */
    public Optional<String> holderOf(TopicPartition partition) {
        return Optional.ofNullable(holders.get(partition)).map(Holder::memberId);
    }

    /**
     * Whether a member has held a partition without a break since an epoch (KIP-1251).
     *
     * <p>The epoch of an assignment is derived in replay and is not stored. After a restore from a snapshot it is the member's epoch in the
     * snapshot, which refuses more and never less.
     */
    public boolean hasHeldSince(String memberId, TopicPartition partition, int epoch) {
        Holder holder = holders.get(partition);
        return holder != null && holder.memberId.equals(memberId) && holder.since <= epoch;
    }

    /** Whether there is no such group. */
    public boolean isVoid() {
        return members.isEmpty()
                && targets.isEmpty()
                && offsets.isEmpty()
                && pending.isEmpty()
                && classic.isEmpty()
                && shareEpoch.isEmpty()
                && shareMembers.isEmpty()
                && header.equals(GroupHeader.NONE);
    }

    /** Whether its name is longer than any that people give. */
    public boolean hasLongName() {
        return name.length() > USUAL_NAME;
    }

    /** Characters of its name beyond those of usual names, in all records that lead to this state: each of them has the name. */
    public long excess() {
        long records = isVoid()
                ? 0
                : 1L + members.size() + shareMembers.size() + targets.size() + offsets.size() + pending.size();
        return hasLongName() ? records * (name.length() - USUAL_NAME) : 0;
    }

    public GroupState state() {
        if (members.isEmpty()) {
            return GroupState.EMPTY;
        }
        boolean stable =
                members.entrySet().stream().allMatch(m -> m.getValue().isStable(header.epoch(), target(m.getKey())));
        return stable ? GroupState.STABLE : GroupState.RECONCILING;
    }

    /** The estimated heap of the group; 0 when there is no such group. */
    public long bytes() {
        return isVoid() ? 0 : bytesWhenEmpty() + bytes + pending.bytes();
    }

    /** The estimated heap of the group without members and offsets. */
    public long bytesWhenEmpty() {
        return HeapSize.ofEmptyGroup(name);
    }

    /** The bytes of heap that a change would add. The end of a transaction adds none. */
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
                member.flatMap(m -> m.who().instanceId()).ifPresent(instance -> instances.put(instance, id));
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

    /** The records that make this state of nothing. */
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
            before.who().instanceId().ifPresent(name -> instances.remove(name, memberId));
            before.assigned().forEach(p -> release(memberId, p));
            before.revoking().forEach(p -> release(memberId, p));
        }
    }

    private void release(String memberId, TopicPartition partition) {
        holders.computeIfPresent(partition, (_, holder) -> holder.memberId.equals(memberId) ? null : holder);
    }

    /** A partition keeps the epoch of its assignment until the member has given it up, or has been away. */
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

    // An Optional that is present replaces, an empty one removes.
    private static <K, V> void put(Map<K, V> map, K key, Optional<V> value) {
        value.ifPresentOrElse(v -> map.put(key, v), () -> map.remove(key));
    }
}
