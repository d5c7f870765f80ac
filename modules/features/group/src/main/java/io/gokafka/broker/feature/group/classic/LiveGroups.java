package io.gokafka.broker.feature.group.classic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classic groups for which a coordinator has unstored state. Every leadership change discards it.
 *
 * <p>Threading: confined to the state's thread.
 */
public final class LiveGroups {
    private final ClassicRules rules;
    private final Map<String, Entry> groups = new HashMap<>();

    /** Groups to check soon, and whether each should rebalance. */
    private final Map<String, Boolean> marked = new HashMap<>();

    /** Each group's growth in bytes since the last report. */
    private Map<String, Long> unreported = new HashMap<>();

    private int leadership = -1;
    private boolean isLoaded;

    /** Starts with no groups. */
    public LiveGroups(ClassicRules rules) {
        this.rules = rules;
    }

    /** Discards everything that belongs to an earlier leadership. */
    public void belongTo(int current) {
        if (leadership != current) {
            leadership = current;
            isLoaded = false;
            groups.values().forEach(entry -> resize(entry, 0));
            groups.clear();
            marked.clear();
        }
    }

    /** Once per leadership, schedules a check of all stored groups, which starts their members' sessions. */
    public void load(Supplier<Stream<String>> stored) {
        if (!isLoaded) {
            isLoaded = true;
            stored.get().forEach(name -> marked.putIfAbsent(name, false));
        }
    }

    /** The group, if it is loaded. */
    public Optional<LiveGroup> get(String name) {
        return Optional.ofNullable(groups.get(name)).map(e -> e.group);
    }

    /** Begins a decision for a group. {@link #close} ends it. */
    public LiveGroup open(String name, Optional<ClassicGeneration> stored) {
        Entry entry = groups.computeIfAbsent(name, n -> new Entry(new LiveGroup(n, rules, stored)));
        entry.group.settle(stored, Optional.empty());
        boolean rejoin = Boolean.TRUE.equals(marked.remove(name));
        if (rejoin && entry.group.phase() instanceof Phase.Stable) {
            entry.group.rebalance("converted to a classic group");
        }
        return entry.group;
    }

    /** Ends a decision that may have changed the group. */
    public void close(LiveGroup group) {
        if (group.isIdle()) {
            remove(group.name());
            return;
        }
        Entry entry = groups.get(group.name());
        if (entry != null && entry.group == group) {
            entry.wakeAt = new GroupTimeouts(group).next();
            resize(entry, ClassicHeapSize.of(group));
        }
    }

    /** Drops a group's unstored state and schedules another check. Waiting members are told to rejoin. */
    public void release(String name) {
        Entry gone = remove(name);
        if (gone != null) {
            gone.group.failAll(ClassicGroupErrors.rebalancing(name));
        }
        marked.put(name, false);
    }

    /** Like {@link #release}, but also rebalances the group if it is classic by then. */
    public void rebalanceSoon(String name) {
        release(name);
        marked.put(name, true);
    }

    /** Whether the group's next decision will start a rebalance. */
    public boolean rebalancesSoon(String name) {
        return marked.getOrDefault(name, false);
    }

    /** The groups that need a decision now. */
    public List<String> due() {
        Stream<String> due = groups.values().stream()
                .filter(e -> e.group.toStore().isPresent()
                        || (e.wakeAt.isPresent() && rules.times().isPast(e.wakeAt.getAsLong())))
                .map(e -> e.group.name());
        return Stream.concat(due, marked.keySet().stream()).distinct().toList();
    }

    /** The names of the loaded groups. */
    public List<String> names() {
        return List.copyOf(groups.keySet());
    }

    /** Reports the change in each group's estimated heap size since the last call, in bytes. */
    public void reportBytes(ObjLongConsumer<String> changes) {
        if (!unreported.isEmpty()) {
            unreported.forEach(changes::accept);
            unreported = new HashMap<>(); // a cleared map would keep its peak capacity
        }
    }

    private void resize(Entry entry, long bytes) {
        if (bytes != entry.bytes) {
            unreported.merge(entry.group.name(), bytes - entry.bytes, Long::sum);
            entry.bytes = bytes;
        }
    }

    private @Nullable Entry remove(String name) {
        Entry gone = groups.remove(name);
        if (gone != null) {
            resize(gone, 0);
        }
        return gone;
    }

    /** The number of loaded groups. */
    public int size() {
        return groups.size();
    }

    /** The number of loaded groups whose names match. */
    public long count(Predicate<String> names) {
        return groups.keySet().stream().filter(names).count();
    }

    private static final class Entry {
        private final LiveGroup group;
        private OptionalLong wakeAt = OptionalLong.empty();
        private long bytes;

        Entry(LiveGroup group) {
            this.group = group;
        }
    }
}
