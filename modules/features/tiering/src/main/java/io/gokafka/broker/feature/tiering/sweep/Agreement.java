package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * The signs of recovery that an operator has accepted for one partition. Restored data directories reuse terms, so an agreement names
 * specific objects, and a later loss is still detected.
 *
 * @param term skipped terms before this one are accepted
 * @param objects the IDs of the objects that no longer count as signs of a recovery
 */
record Agreement(long term, Set<Long> objects) {
    static final int MAX_OBJECTS = 1_000_000;

    static final Agreement NONE = new Agreement(0, Set.of());

    /** A corrupt agreement counts as none, so the operator is asked again. */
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
