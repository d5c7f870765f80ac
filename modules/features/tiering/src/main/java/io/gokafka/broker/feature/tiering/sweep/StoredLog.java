package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What one listing of the store showed for a partition. Not thread-safe. */
final class StoredLog {
    /** Marks a partition whose deletions are waiting for an operator. */
    static final String HELD = "held";

    /** Marks a partition that is unknown to the metadata, and that an operator has allowed to be deleted. */
    static final String RELEASED = "released";

    /** Holds the partition's {@link Agreement}. */
    static final String AGREED = "agreed";

    /** Holds the loss that an operator has accepted. */
    static final String LOST = "lost";

    private static final Set<String> MARKS = Set.of(HELD, RELEASED, AGREED, LOST);

    private final TierLog log;
    private final Set<String> marks = new TreeSet<>();
    private final ObjectCount count = new ObjectCount();
    private long highestTerm;

    StoredLog(TierLog log) {
        this.log = log;
    }

    /** Lists all tiered objects. Memory grows with the number of partitions, not objects. */
    static Map<TierLog, StoredLog> listAll(TierStore store) throws InterruptedException {
        Map<String, StoredLog> byPrefix = new LinkedHashMap<>();
        store.list(TierLog.ROOT, key -> {
            StoredLog stored = byPrefix.computeIfAbsent(
                    key.substring(0, key.lastIndexOf('/')),
                    _ -> TierLog.ofKey(key).map(StoredLog::new).orElse(null));
            if (stored != null) {
                stored.add(key);
            }
        });
        Map<TierLog, StoredLog> logs = new LinkedHashMap<>();
        byPrefix.values().forEach(stored -> logs.put(stored.log(), stored));
        return logs;
    }

    private void add(String key) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        if (MARKS.contains(name)) {
            marks.add(name);
        } else {
            ObjectName.ofKey(key).ifPresent(object -> {
                count.add(object);
                highestTerm = Math.max(highestTerm, object.term());
            });
        }
    }

    TierLog log() {
        return log;
    }

    long objects() {
        return count.objects();
    }

    long digest() {
        return count.digest();
    }

    long highestTerm() {
        return highestTerm;
    }

    boolean isEmpty() {
        return objects() == 0 && marks.isEmpty();
    }

    Set<String> marks() {
        return marks;
    }
}
