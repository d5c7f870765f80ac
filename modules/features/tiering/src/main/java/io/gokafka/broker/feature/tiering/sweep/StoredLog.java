package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What one listing of the store has shown of a partition. For one thread at a time. */
final class StoredLog {
    /** Marks a partition whose deletion waits for an operator. */
    static final String HELD = "held";

    /** Marks a partition that the metadata does not know, and whose deletion an operator has allowed. */
    static final String RELEASED = "released";

    /** With a term, marks the recoveries to which an operator has agreed. */
    static final String AGREED = "agreed-";

    private static final Pattern MARK = Pattern.compile(HELD + "|" + RELEASED + "|" + AGREED + "\\d{1,18}");

    private final TierLog log;
    private final Set<String> marks = new TreeSet<>();
    private long objects;

    StoredLog(TierLog log) {
        this.log = log;
    }

    void add(String key) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        if (MARK.matcher(name).matches()) {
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

    /** 0 without an agreement. */
    long agreedTerm() {
        return marks.stream()
                .filter(mark -> mark.startsWith(AGREED))
                .mapToLong(mark -> Long.parseLong(mark.substring(AGREED.length())))
                .max()
                .orElse(0);
    }
}
