package io.gokafka.broker.transfer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The changes that make this cluster's entries follow another cluster's. An entry belongs to the importer as long as the importer has a
 * mark for its key and value, so entries that an operator added or changed are kept. An entry that is equal in both clusters gets a mark.
 * Immutable.
 *
 * @param <K> an entry's key
 * @param <V> an entry's value
 * @param put the entries to add or change
 * @param removed the keys to remove
 * @param kept the keys that keep this cluster's value, although the other cluster has a different one or none
 * @param newMarks to add before the changes
 * @param oldMarks to remove after the changes
 */
public record MarkedChanges<K, V>(
        Map<K, V> put, List<K> removed, List<K> kept, List<String> newMarks, List<String> oldMarks) {
    /** Writes the changes. */
    public interface Writer {
        /** Returns once the changes are durable. */
        void write() throws InterruptedException;
    }

    /** Compares the entries, preserving the order of {@code there}. With {@code overwrites}, no entry is kept. Pure. */
    public static <K, V> MarkedChanges<K, V> of(
            Map<K, V> there, Map<K, V> here, Set<String> marks, boolean overwrites, BiFunction<K, V, String> markOf) {
        MarkedChanges<K, V> changes = new MarkedChanges<>(
                new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Set<K> keys = new LinkedHashSet<>(there.keySet());
        keys.addAll(here.keySet());
        for (K key : keys) {
            V wanted = there.get(key);
            V present = here.get(key);
            boolean isUnmarked = present != null && !marks.contains(markOf.apply(key, present));
            if (present != null && present.equals(wanted)) {
                if (isUnmarked) {
                    changes.newMarks.add(markOf.apply(key, present));
                }
                continue;
            }
            if (isUnmarked && !overwrites) {
                changes.kept.add(key);
                continue;
            }
            if (present != null) {
                changes.oldMarks.add(markOf.apply(key, present));
            }
            if (wanted == null) {
                changes.removed.add(key);
            } else {
                changes.put.put(key, wanted);
                changes.newMarks.add(markOf.apply(key, wanted));
            }
        }
        return changes;
    }

    /** The keys that change. */
    public Stream<K> changed() {
        return Stream.concat(put.keySet().stream(), removed.stream());
    }

    /** Adds the new marks, writes any changes, and removes the old marks. */
    public void apply(Marks marks, Writer writer) throws InterruptedException {
        marks.change(newMarks, List.of());
        if (!put.isEmpty() || !removed.isEmpty()) {
            writer.write();
            marks.change(List.of(), oldMarks);
        }
    }
}
