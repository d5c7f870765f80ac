package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.BudgetedState;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All groups in one partition of {@code __consumer_offsets}.
 *
 * <p>A snapshot holds what a compacted log would: a version (1), a record count, and each record's length-prefixed key and value. {@code
 * GroupRecordCodec} describes the records.
 *
 * <p>Threading: single-threaded, like every {@link ReplicatedState}. The methods return views, which must stay on that thread.
 */
public final class GroupsState implements BudgetedState {
    private static final int IMAGE_VERSION = 1;

    private final StateBudget.Share memory;
    private final SortedMap<String, Group> groups = new TreeMap<>();
    private final Interner<TopicPartition> partitions = new Interner<>();
    private final Interner<Optional<TopicMark>> marks = new Interner<>();

    /** The groups with pending offsets, by producer ID. */
    private final Map<Long, SortedSet<String>> waiting = new HashMap<>();

    private final SortedSet<String> fenced = new TreeSet<>();

    /** The sum of {@link Group#excess} over all groups. */
    private long excess;

    /** An empty state without a memory limit. */
    public GroupsState() {
        this(StateBudget.unbounded());
    }

    /** An empty state that counts against a broker's budget. */
    public GroupsState(StateBudget budget) {
        this.memory = budget.share();
    }

    @Override
    public StateBudget.Share memory() {
        return memory;
    }

    /** Checks that a client may use a group. For a new group, throws like {@link StateBudget#admit}. */
    public void admit(String group, RequestContext client) {
        if (!groups.containsKey(group)) {
            memory.budget().admit("group", group, client);
        }
    }

    /** See {@link StateBudget.Share#checkGrowth}. */
    public void checkGrowth(String group, long bytes) {
        memory.checkGrowth("group", group, bytes);
    }

    /** {@inheritDoc} Throws {@link IllegalStateException} if the record is unreadable. */
    @Override
    public void replay(Record record) {
        GroupRecord change;
        try {
            change = GroupRecordCodec.decode(present(record.key()), record.value());
        } catch (RuntimeException e) {
            throw new IllegalStateException("cannot read the group record at offset " + record.offset(), e);
        }
        apply(change);
    }

    @Override
    public byte[] image() {
        // Encode each group separately, because one growing buffer would take up to three times the snapshot's size.
        List<byte[]> parts = new ArrayList<>();
        long count = fenced.size();
        for (Group group : groups.values()) {
            List<GroupRecord> records = group.records();
            count += records.size();
            parts.add(encode(records));
        }
        fenced.forEach(name -> parts.add(encode(List.of(new GroupRecord.Fence(name, true)))));
        parts.addFirst(new ByteWriter().number(IMAGE_VERSION).number(count).toBytes());
        ByteBuffer image =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(image::put);
        return image.array();
    }

    private static byte[] encode(List<GroupRecord> records) {
        ByteWriter part = new ByteWriter();
        for (GroupRecord record : records) {
            StateRecord bytes = GroupRecordCodec.encode(record);
            part.bytes(bytes.key()).bytes(present(bytes.value()));
        }
        return part.toBytes();
    }

    /** {@inheritDoc} Throws {@link IllegalStateException}, leaving the state unchanged, if the snapshot is unreadable. */
    @Override
    public void restore(byte[] image) {
        try {
            read(image, _ -> {}); // a list of all records would take several times the heap of the state
        } catch (RuntimeException e) {
            throw new IllegalStateException("cannot read the group state snapshot", e);
        }
        groups.values().forEach(group -> memory.add(group.name(), -group.bytes()));
        groups.clear();
        waiting.clear();
        fenced.clear();
        excess = 0;
        read(image, this::apply);
    }

    /** The group, or a detached empty one if it does not exist. */
    public Group group(String name) {
        Group group = groups.get(name);
        return group == null ? new Group(name) : group;
    }

    public Collection<Group> groups() {
        return Collections.unmodifiableCollection(groups.values());
    }

    /** The names of the groups with pending offsets from a producer. */
    public Set<String> groupsPendingFor(long producerId) {
        return Collections.unmodifiableSet(waiting.getOrDefault(producerId, Collections.emptySortedSet()));
    }

    /** The names of all groups with pending offsets. */
    public Set<String> groupsPending() {
        return waiting.values().stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The groups with a {@linkplain GroupRecord.Fence fence}. */
    public Set<String> fenced() {
        return Collections.unmodifiableSet(fenced);
    }

    /** The total cost of long names; see {@link Group#excess}. */
    public long excess() {
        return excess;
    }

    private void apply(GroupRecord change) {
        switch (change) {
            case GroupRecord.Fence fence when fence.isUp() -> fenced.add(fence.group());
            case GroupRecord.Fence fence -> fenced.remove(fence.group());
            default -> applyToGroup(change);
        }
    }

    private void applyToGroup(GroupRecord change) {
        Group group = groups.computeIfAbsent(change.group(), Group::new);
        excess -= group.excess();
        Set<Long> producers = group.pending().producersOf(change);
        long bytesBefore = group.bytes();
        group.apply(compact(group, change));
        memory.add(group.name(), group.bytes() - bytesBefore);
        producers.forEach(producer -> noteWaiting(group, producer));
        excess += group.excess();
        if (group.isAbsent()) {
            groups.remove(group.name());
        }
    }

    private void noteWaiting(Group group, long producerId) {
        if (group.pending().has(producerId)) {
            waiting.computeIfAbsent(producerId, _ -> new TreeSet<>()).add(group.name());
        } else {
            waiting.computeIfPresent(producerId, (_, names) -> {
                names.remove(group.name());
                return names.isEmpty() ? null : names;
            });
        }
    }

    /** The same change, with its values interned. */
    private GroupRecord compact(Group group, GroupRecord change) {
        return switch (change) {
            case GroupRecord.Offset(var _, var partition, var offset) ->
                new GroupRecord.Offset(group.name(), partitions.of(partition), offset.map(this::compact));
            case GroupRecord.Pending(var _, var partition, var p) ->
                new GroupRecord.Pending(
                        group.name(),
                        partitions.of(partition),
                        new PendingOffset(p.producerId(), p.producerEpoch(), p.transaction(), compact(p.offset())));
            default -> change;
        };
    }

    private StoredOffset compact(StoredOffset stored) {
        return new StoredOffset(stored.offset(), marks.of(stored.topic()), stored.isImported(), stored.isRestored());
    }

    private static void read(byte[] bytes, Consumer<GroupRecord> target) {
        if (bytes.length == 0) {
            return;
        }
        ByteReader image = new ByteReader(bytes);
        long version = image.number();
        if (version != IMAGE_VERSION) {
            throw new IllegalArgumentException("unknown snapshot version: " + version);
        }
        for (int left = image.length(); left > 0; left--) {
            target.accept(GroupRecordCodec.decode(image.bytes(), image.bytes()));
        }
        image.end();
    }

    private static byte[] present(byte @Nullable [] bytes) {
        if (bytes == null) {
            throw new IllegalArgumentException("a key or value is missing");
        }
        return bytes;
    }
}
