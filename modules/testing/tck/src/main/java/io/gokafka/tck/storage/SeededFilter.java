package io.gokafka.tck.storage;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps some entries, part of others, and none of the rest. The choice depends only on a number and each entry's offset, so it is the same
 * in every storage. The number 0 keeps nothing.
 */
final class SeededFilter implements EntryFilter {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final long number;
    private final List<Long> asked = new ArrayList<>();
    private boolean leftOut;

    SeededFilter(long number) {
        this.number = number;
    }

    @Override
    public Optional<RecordBatch> keep(RecordBatch batch) {
        asked.add(batch.baseOffset());
        // One of eight pseudorandom values.
        long lot = number == 0 ? 0 : ((number + batch.baseOffset()) * GOLDEN) >>> 61;
        // Some runs keep everything.
        if (lot >= 6 || (number & 7) == 7) {
            return Optional.of(batch);
        }
        leftOut = true;
        return lot < 5 ? Optional.empty() : Optional.of(RecordBatch.at(Batches.spanning(batch, "left")));
    }

    /** The base offsets of the entries that it was asked about. */
    List<Long> asked() {
        return asked;
    }

    /** Whether it changed or removed any entry. */
    boolean leftOut() {
        return leftOut;
    }
}
