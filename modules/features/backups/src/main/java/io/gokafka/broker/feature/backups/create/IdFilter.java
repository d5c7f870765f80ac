package io.gokafka.broker.feature.backups.create;

import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A Bloom filter of objects' ids, whose memory does not grow with the store. The filter may take an id for added, and each filter errs on other
 * ids. For one thread at a time.
 */
final class IdFilter {
    /** With three million ids, one answer in 500 is wrong. */
    private static final int BITS = 1 << 26;

    private static final int HASHES = 3;

    private final BitSet bits = new BitSet(BITS);
    private final long salt;

    IdFilter(long salt) {
        this.salt = salt;
    }

    void add(long id) {
        places(id).forEach(bits::set);
    }

    boolean mayHave(long id) {
        return places(id).allMatch(bits::get);
    }

    private IntStream places(long id) {
        return new SplittableRandom(id ^ salt).ints(HASHES, 0, BITS);
    }
}
