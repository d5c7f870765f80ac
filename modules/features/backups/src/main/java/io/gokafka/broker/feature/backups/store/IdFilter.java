package io.gokafka.broker.feature.backups.store;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A Bloom filter of object IDs, whose size does not grow with the store. Each instance has different false positives. Not thread-safe. */
final class IdFilter {
    /** With three million IDs, the false positive rate is 1 in 500. */
    private static final int BITS = 1 << 26;

    private static final int HASHES = 3;

    /** Up to this many IDs are stored exactly, so a small store does not need the 8 MiB bit set. */
    private static final int MAX_EXACT = 10_000;

    private final Set<Long> exact = new HashSet<>();
    private BitSet bits = new BitSet(0);
    private final long salt;

    IdFilter() {
        this(LogObject.newId());
    }

    IdFilter(long salt) {
        this.salt = salt;
    }

    void add(long id) {
        if (exact.size() < MAX_EXACT) {
            exact.add(id);
            return;
        }
        if (bits.isEmpty()) {
            bits = new BitSet(BITS);
        }
        places(id).forEach(bits::set);
    }

    boolean mayHave(long id) {
        return exact.contains(id) || places(id).allMatch(bits::get);
    }

    private IntStream places(long id) {
        return new SplittableRandom(id ^ salt).ints(HASHES, 0, BITS);
    }
}
