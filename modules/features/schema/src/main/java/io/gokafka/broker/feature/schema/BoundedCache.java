package io.gokafka.broker.feature.schema;

import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.util.LinkedHashMap;
import java.util.Optional;

/** A least-recently-used cache, bounded by weight. Thread-safe; never waits for long. */
final class BoundedCache<K, V> {
    /** The minimum weight of an entry, so that tiny entries are bounded too. */
    private static final int ENTRY_WEIGHT = 256;

    private record Entry<V>(V value, long weight) {}

    private final LinkedHashMap<K, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final MemoryBudget memory;

    /** Weights are heap sizes in bytes. */
    BoundedCache(long maxWeight) {
        this.memory =
                MemoryAccount.HEAP.pooled("registry-cache", Math.min(maxWeight, MemoryAccount.HEAP.partOfHeap(32)));
    }

    synchronized Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(key)).map(Entry::value);
    }

    /** The newest entry always stays, however large it is. */
    synchronized void put(K key, V value, long valueWeight) {
        remove(key);
        entries.put(key, new Entry<>(value, valueWeight + ENTRY_WEIGHT));
        memory.add(valueWeight + ENTRY_WEIGHT);
        while (memory.available() < 0 && entries.size() > 1) {
            remove(entries.firstEntry().getKey());
        }
    }

    synchronized void remove(K key) {
        Entry<V> removed = entries.remove(key);
        memory.release(removed == null ? 0 : removed.weight());
    }

    synchronized void clear() {
        entries.clear();
        memory.release(memory.used());
    }
}
