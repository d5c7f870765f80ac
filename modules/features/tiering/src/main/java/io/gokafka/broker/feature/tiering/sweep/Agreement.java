package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * The signs of recoveries that an operator has accepted in one partition. Restored data directories use terms again, so an agreement names
 * objects, and a later loss still shows.
 *
 * @param term the terms that were skipped before this term are accepted
 * @param objects the ids of the objects that show no recovery any more
 */
record Agreement(long term, Set<Long> objects) {
    static final int MAX_OBJECTS = 1_000_000;

    static final Agreement NONE = new Agreement(0, Set.of());

    /** A damaged agreement counts as no agreement, so the operator is asked again. */
    static Agreement read(TierStore store, TierLog log) throws InterruptedException {
        return store.marked(log, StoredLog.AGREED, Long.BYTES * (MAX_OBJECTS + 1))
                .filter(bytes -> bytes.hasRemaining() && bytes.remaining() % Long.BYTES == 0)
                .map(Agreement::of)
                .orElse(NONE);
    }

    private static Agreement of(ByteBuffer bytes) {
        long term = bytes.getLong();
        Set<Long> objects = new HashSet<>();
        while (bytes.hasRemaining()) {
            objects.add(bytes.getLong());
        }
        return new Agreement(term, objects);
    }

    void write(TierStore store, TierLog log) throws InterruptedException {
        ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES * (objects.size() + 1)).putLong(term);
        objects.forEach(bytes::putLong);
        store.mark(log, StoredLog.AGREED, bytes.flip());
    }

    boolean covers(ObjectName object) {
        return objects.contains(object.id());
    }
}
