package io.gokafka.broker.feature.schedule.index;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pending records by key: a hash table that shrinks, and uses the records themselves as nodes. One thread at a time. */
final class KeyTable {
    private static final int MIN_BUCKETS = 16;

    private @Nullable PendingRecord[] buckets = new PendingRecord[MIN_BUCKETS];
    private int size;

    int size() {
        return size;
    }

    @Nullable PendingRecord get(KeyDigest key) {
        PendingRecord found = buckets[bucketOf(key.low())];
        while (found != null && (found.keyHigh != key.high() || found.keyLow != key.low())) {
            found = found.next;
        }
        return found;
    }

    /** Adds a record whose key is not in the table. */
    void add(PendingRecord record) {
        link(record);
        if (++size > buckets.length) {
            resize(2 * buckets.length);
        }
    }

    /** Removes a record that is in the table. */
    void remove(PendingRecord record) {
        int bucket = bucketOf(record.keyLow);
        PendingRecord before = Objects.requireNonNull(buckets[bucket]);
        if (before.equals(record)) {
            buckets[bucket] = record.next;
        } else {
            while (!record.equals(before.next)) {
                before = Objects.requireNonNull(before.next);
            }
            before.next = record.next;
        }
        record.next = null;
        if (--size < buckets.length / 4 && buckets.length > MIN_BUCKETS) {
            resize(buckets.length / 2);
        }
    }

    private void link(PendingRecord record) {
        int bucket = bucketOf(record.keyLow);
        record.next = buckets[bucket];
        buckets[bucket] = record;
    }

    private void resize(int length) {
        @Nullable PendingRecord[] old = buckets;
        buckets = new PendingRecord[length];
        for (PendingRecord first : old) {
            PendingRecord record = first;
            while (record != null) {
                PendingRecord next = record.next;
                link(record);
                record = next;
            }
        }
    }

    private int bucketOf(int hash) {
        return hash & (buckets.length - 1);
    }
}
