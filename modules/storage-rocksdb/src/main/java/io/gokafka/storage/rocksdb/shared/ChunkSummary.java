package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;
import java.util.Comparator;

/** What the index keeps of each chunk of a file, to tell how much of the file is live. */
record ChunkSummary(long log, long segment, long firstIndex, long nextIndex, int storedBytes) {
    /** The order of a moved file. */
    static final Comparator<ChunkSummary> BY_LOG =
            Comparator.comparingLong(ChunkSummary::log).thenComparingLong(ChunkSummary::firstIndex);

    static ChunkSummary of(Chunk chunk) {
        return new ChunkSummary(
                chunk.log(), chunk.segment(), chunk.start().index(), chunk.end().index(), chunk.storedBytes());
    }

    /** The most batches that the chunk has. A hole stands for many entries, and is one batch. */
    long maxRows() {
        return Math.min(Chunk.MAX_ROWS, nextIndex - firstIndex);
    }

    void encode(Encoder out) {
        out.putLongs(log, segment, firstIndex, nextIndex);
        out.putInt(storedBytes);
    }

    static ChunkSummary decode(ByteBuffer in) {
        return new ChunkSummary(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getInt());
    }
}
