package io.gokafka.broker.partition;

import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.tier.TieredReads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;

/** Batches of a chunk from tiered storage. The chunk stays in memory until the slice is closed. */
record TieredSlice(LogSlice bytes, TieredReads.Chunk chunk, long from, long end) implements LogSlice {
    /** The aborted transactions that a reader of these batches must know, by their first offsets. */
    List<AbortedTransaction> aborted() {
        return chunk.aborted().stream()
                .filter(each -> each.firstOffset() < end && each.markerOffset() >= from)
                .map(each -> new AbortedTransaction(each.producerId(), each.firstOffset()))
                .toList();
    }

    @Override
    public int size() {
        return bytes.size();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return bytes.transferTo(position, count, target);
    }

    @Override
    public ByteBuffer toBuffer() {
        return bytes.toBuffer();
    }

    @Override
    public void close() {
        chunk.close();
    }
}
