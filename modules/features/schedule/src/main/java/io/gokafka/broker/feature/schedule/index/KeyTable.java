package io.gokafka.broker.feature.schedule.index;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pending records by key: a hash table that shrinks, and uses the records themselves as nodes. One thread at a time. */
final class KeyTable {
    private static final int MIN_BUCKETS = 16;

    private @Nullable Waiting[] buckets = new Waiting[MIN_BUCKETS];
    private int size;

    int size() {
        return size;
    }

    @Nullable
    Waiting get(KeyDigest key) {
        Waiting found = buckets[bucketOf(key.low())];
        while (found != null && (found.keyHigh != key.high() || found.keyLow != key.low())) {
            found = found.next;
        }
        return found;
    }

    /** Adds a record whose key is not in the table. */
    void add(Waiting record) {
        link(record);
        if (++size > buckets.length) {
            resize(2 * buckets.length);
        }
    }

    /** Removes a record that is in the table. */
    void remove(Waiting record) {
        int bucket = bucketOf(record.keyLow);
        Waiting before = Objects.requireNonNull(buckets[bucket]);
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

    private void link(Waiting record) {
        int bucket = bucketOf(record.keyLow);
        record.next = buckets[bucket];
        buckets[bucket] = record;
    }

    private void resize(int length) {
        @Nullable Waiting[] old = buckets;
        buckets = new Waiting[length];
        for (Waiting first : old) {
            Waiting record = first;
            while (record != null) {
                Waiting next = record.next;
                link(record);
                record = next;
            }
        }
    }

    private int bucketOf(int hash) {
        return hash & (buckets.length - 1);
    }
}
