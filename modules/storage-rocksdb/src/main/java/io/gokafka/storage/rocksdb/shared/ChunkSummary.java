package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;

/** What the index keeps of each chunk of a file, to tell how much of the file is live. */
record ChunkSummary(long log, long segment, long firstIndex, long nextIndex, int storedBytes) {
    static ChunkSummary of(Chunk chunk) {
        return new ChunkSummary(
                chunk.log(), chunk.segment(), chunk.start().index(), chunk.end().index(), chunk.storedBytes());
    }

    void encode(Encoder out) {
        out.putLongs(log, segment, firstIndex, nextIndex);
        out.putInt(storedBytes);
    }

    static ChunkSummary decode(ByteBuffer in) {
        return new ChunkSummary(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getInt());
    }
}
