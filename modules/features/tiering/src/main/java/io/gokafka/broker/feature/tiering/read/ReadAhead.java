package io.gokafka.broker.feature.tiering.read;

import io.gokafka.broker.tier.TierLog;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Decides how far to read ahead. A reader is identified by the offset at which its last chunk ended, and gets the chunks that it is likely
 * to read in the next two seconds, so a reader of many partitions gets few chunks of each. Thread-safe.
 */
final class ReadAhead {
    /** At 30 ms per request, one reader gets up to 260 MB/s. */
    static final int MAX_CHUNKS_AHEAD = 8;

    private static final long HORIZON = Duration.ofSeconds(2).toNanos();
    private static final int MAX_READERS = 4_096;

    private record Position(TierLog log, long offset) {}

    private record Pace(long reachedAt, int chunksAhead) {}

    private final SequencedMap<Position, Pace> readers = new LinkedHashMap<>();
    private final LongSupplier nanos;

    ReadAhead(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records that a reader has finished the chunk with this offset range, and returns how many chunks to read ahead. */
    synchronized int finished(TierLog log, long from, long end) {
        long now = nanos.getAsLong();
        Pace before = readers.remove(new Position(log, from));
        // The count grows gradually, because even a slow consumer fetches quickly until its buffer is full.
        int chunks = before == null
                ? 0
                : Math.clamp(
                        HORIZON / Math.max(1, now - before.reachedAt()),
                        0,
                        Math.min(2 * before.chunksAhead() + 1, MAX_CHUNKS_AHEAD));
        readers.putLast(new Position(log, end), new Pace(now, chunks));
        if (readers.size() > MAX_READERS) {
            readers.pollFirstEntry();
        }
        return chunks;
    }
}
