package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;

/**
 * Counts objects in constant memory. In the digest, each range's end cancels the next range's start, so a list's digest is known without
 * reading its indexes, and an unlisted object cannot hide a gap elsewhere. Not thread-safe.
 */
final class ObjectCount {
    private long objects;
    private long digest;

    /** The digest of all objects that a list needs. */
    static long digestOf(TierList list) {
        return list.objects().stream()
                .mapToLong(each -> range(each.from(), each.end()) + (each.isIndex() ? each.id() : 0))
                .sum();
    }

    void add(ObjectName object) {
        objects++;
        digest += object.isIndex() ? object.id() : range(object.from(), object.end());
    }

    long objects() {
        return objects;
    }

    long digest() {
        return digest;
    }

    /** Whether the counted objects match an index's count and fill its range. */
    boolean fills(TieredObject index) {
        return objects == index.objects() && digest == range(index.from(), index.end());
    }

    private static long range(long from, long end) {
        return hash(end) - hash(from);
    }

    private static long hash(long offset) {
        long spread = offset * 0x9E3779B97F4A7C15L;
        return (spread ^ (spread >>> 29)) * (spread | 1);
    }
}
