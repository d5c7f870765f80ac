package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.util.Set;
import java.util.TreeSet;

/** What one listing of the store has shown of a partition. For one thread at a time. */
final class StoredLog {
    /** Marks a partition whose deletion waits for an operator. */
    static final String HELD = "held";

    /** Marks a partition that the metadata does not know, and whose deletion an operator has allowed. */
    static final String RELEASED = "released";

    /** Has the partition's {@link Agreement}. */
    static final String AGREED = "agreed";

    private static final Set<String> MARKS = Set.of(HELD, RELEASED, AGREED);

    private final TierLog log;
    private final Set<String> marks = new TreeSet<>();
    private long objects;

    StoredLog(TierLog log) {
        this.log = log;
    }

    void add(String key) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        if (MARKS.contains(name)) {
            marks.add(name);
        } else if (ObjectName.ofKey(key).isPresent()) {
            objects++;
        }
    }

    TierLog log() {
        return log;
    }

    long objects() {
        return objects;
    }

    Set<String> marks() {
        return marks;
    }
}
