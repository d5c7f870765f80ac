package io.gokafka.broker.feature.share;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.BudgetedState;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.feature.share.StoredShare.Origin;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The stored share group states in one partition of {@code __share_group_state}. Confined to its state machine's thread. */
final class ShareStates implements BudgetedState {
    /** The heap size of one unit of {@link #weight}, in bytes. */
    static final int BYTES_PER_WEIGHT = 110;

    private static final class Group {
        private final Map<ShareState.Key, StoredShare> shares = new LinkedHashMap<>();
        private long version;
    }

    private final Supplier<FeatureLevel> level;
    private final StateBudget.Share memory;
    private final Map<String, Group> groups = new LinkedHashMap<>();

    /** The source of epochs and versions. It outlives deleted groups, so an epoch is never reused. */
    private long counter;

    ShareStates(Supplier<FeatureLevel> level) {
        this(level, StateBudget.unbounded());
    }

    ShareStates(Supplier<FeatureLevel> level, StateBudget budget) {
        this.level = level;
        this.memory = budget.share();
    }

    @Override
    public StateBudget.Share memory() {
        return memory;
    }

    /** Checks that the {@link #weight} may grow; see {@link StateBudget.Share#checkGrowth}. */
    void checkGrowth(String group, long addedWeight) {
        memory.checkGrowth("share group", group, addedWeight * BYTES_PER_WEIGHT);
    }

    /** Checks that a restore or a link may add weight; see {@link StateBudget.Share#checkImport}. */
    void checkImport(long addedWeight) {
        memory.checkImport(addedWeight * BYTES_PER_WEIGHT, () -> "a share group");
    }

    /** Whether a group's team may add this much to the {@link #weight}, which is limited to {@code maxWeight}. */
    boolean hasRoom(String group, long addedWeight, long maxWeight) {
        return memory.hasRoomForBytes(group, addedWeight * BYTES_PER_WEIGHT, maxWeight * BYTES_PER_WEIGHT);
    }

    private void addWeight(StoredShare share, long change) {
        memory.add(share.key().group(), change * BYTES_PER_WEIGHT);
    }

    @Override
    public FeatureLevel level() {
        return level.get();
    }

    /** The number of states and ranges, as a measure of memory. */
    long weight() {
        return memory.bytes() / BYTES_PER_WEIGHT;
    }

    Set<String> groups() {
        return Collections.unmodifiableSet(groups.keySet());
    }

    Collection<StoredShare> of(String group) {
        Group found = groups.get(group);
        return found == null ? List.of() : Collections.unmodifiableCollection(found.shares.values());
    }

    Stream<StoredShare> all() {
        return groups.values().stream().flatMap(group -> group.shares.values().stream());
    }

    Optional<StoredShare> find(ShareState.Key key) {
        return Optional.ofNullable(groups.get(key.group())).map(group -> group.shares.get(key));
    }

    /** Changes whenever a state of the group is opened or reset; 0 for a group without states. */
    long version(String group) {
        Group found = groups.get(group);
        return found == null ? 0 : found.version;
    }

    Outcome check(Write write) {
        return find(write.key()).map(share -> share.check(write)).orElse(Outcome.FENCED_EPOCH);
    }

    @Override
    public void replay(Record record) {
        apply(ShareCodec.decode(record.key(), record.value()));
    }

    void apply(ShareRecord record) {
        switch (record) {
            case ShareRecord.Opened(ShareState.Key key, long term, long start, Origin origin) -> {
                if (start >= 0 && find(key).isEmpty()) {
                    begin(key, start, origin);
                }
                find(key).ifPresent(share -> {
                    share.open(term);
                    Objects.requireNonNull(groups.get(key.group())).version = ++counter;
                });
            }
            case ShareRecord.Written(Write write) ->
                find(write.key()).ifPresent(share -> {
                    long before = share.weight();
                    share.merge(write);
                    addWeight(share, share.weight() - before);
                });
            case ShareRecord.Reset(ShareState.Key key, long start, Origin origin) -> begin(key, start, origin);
            case ShareRecord.Imported(ShareState state, Origin origin, long partitionTerm) ->
                replace(state, origin, QueueImport.importedTerm(partitionTerm));
            case ShareRecord.TopicDeleted(String group, UUID topicId) ->
                delete(group, key -> key.topicId().equals(topicId));
            case ShareRecord.GroupDeleted(String group, long version) ->
                delete(group, _ -> version == ShareRecord.GroupDeleted.ANY_VERSION || version == version(group));
        }
    }

    /**
     * The term is 0, because the new epoch fences all earlier writers. Dead records that are not redelivered keep waiting for the
     * dead-letter topic.
     */
    private void begin(ShareState.Key key, long start, Origin origin) {
        List<ShareState.Range> dead =
                find(key).map(share -> share.deadBefore(start)).orElse(List.of());
        counter++;
        add(new StoredShare(new ShareState(key, counter, 0, start, dead, 0, 0), origin), counter);
    }

    private void replace(ShareState next, Origin origin, long term) {
        ShareState.Key key = next.key();
        Optional<StoredShare> present = find(key);
        boolean isAsSeen = present.map(share -> share.epoch() == next.epoch() && share.term() == next.term())
                .orElse(next.epoch() == 0);
        if (!isAsSeen) {
            return;
        }
        if (next.endOffset() < 0) {
            delete(key.group(), key::equals);
            return;
        }
        List<ShareState.Range> ranges = new ArrayList<>(
                present.map(share -> share.deadBefore(next.startOffset())).orElse(List.of()));
        ranges.addAll(next.ranges());
        counter++;
        add(new StoredShare(new ShareState(key, counter, term, next.endOffset(), ranges, 0, 0), origin), counter);
    }

    private void add(StoredShare share, long version) {
        Group group = groups.computeIfAbsent(share.key().group(), _ -> new Group());
        group.version = version;
        StoredShare replaced = group.shares.put(share.key(), share);
        addWeight(share, weightOf(share) - (replaced == null ? 0 : weightOf(replaced)));
    }

    private void delete(String name, Predicate<ShareState.Key> applies) {
        Group group = groups.get(name);
        if (group == null) {
            return;
        }
        for (StoredShare share : List.copyOf(group.shares.values())) {
            if (applies.test(share.key())) {
                group.shares.remove(share.key());
                addWeight(share, -weightOf(share));
            }
        }
        if (group.shares.isEmpty()) {
            groups.remove(name);
        }
    }

    private static long weightOf(StoredShare share) {
        return weightOfNew(share.key().group()) + share.weight();
    }

    /** A state without ranges takes the memory of about five ranges, and has its own copy of the group's name. */
    static long weightOfNew(String group) {
        return 5L + group.length() / 100;
    }

    @Override
    public byte[] image() {
        // The previous release must be able to read the snapshot until the level rules out a rollback.
        int format = all().map(StoredShare::toState).anyMatch(ShareCodec::hasReceipts)
                ? ShareCodec.IMAGE_WITH_RECEIPTS
                : ShareCodec.IMAGE_WITH_LOSSES;
        ByteWriter out = new ByteWriter().number(format).number(counter).number(groups.size());
        groups.forEach((name, group) -> {
            out.text(name).number(group.version).number(group.shares.size());
            group.shares.values().forEach(share -> ShareCodec.write(out, share, format));
        });
        return out.toBytes();
    }

    @Override
    public void restore(byte[] image) {
        groups.clear();
        counter = 0;
        memory.clear();
        if (image.length == 0) {
            return;
        }
        ByteReader in = new ByteReader(image);
        int format = in.integer();
        if (format < ShareCodec.FIRST_IMAGE || format > ShareCodec.IMAGE_WITH_RECEIPTS) {
            throw new IllegalArgumentException("unknown share group state snapshot format " + format);
        }
        counter = in.number();
        for (int left = in.length(); left > 0; left--) {
            String name = in.text();
            long version = in.number();
            for (int shares = in.length(); shares > 0; shares--) {
                add(ShareCodec.share(in, name, format), version);
            }
        }
        in.end();
    }
}
