package io.gokafka.broker.partition.read;

import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.storage.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * A slice without the batches of aborted transactions, for consumers that do not skip them. The other batches stay in storage, and the
 * result looks like a compacted log.
 *
 * <p>Threading: for one thread at a time.
 */
public final class CommittedSlice implements LogSlice {
    /** Bounds the memory of a response. The slice ends there, and the consumer fetches the rest. */
    static final int MAX_PARTS = 256;

    private record Part(LogSlice source, int start, int size) {}

    private final LogSlice whole;
    private final List<Part> parts = new ArrayList<>();
    private int size;

    private CommittedSlice(LogSlice whole) {
        this.whole = whole;
    }

    /** Takes over a slice that was read with {@code READ_COMMITTED}, unless reading its headers fails. */
    public static LogSlice of(LogSlice whole, List<AbortedTransaction> aborted) {
        if (aborted.isEmpty()) {
            return whole;
        }
        Queue<AbortedTransaction> ahead =
                new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        ahead.addAll(aborted);
        Set<Long> producers = new HashSet<>();
        CommittedSlice kept = new CommittedSlice(whole);
        SliceHeaders headers = new SliceHeaders(whole);
        for (int position = 0; headers.hasNext() && kept.parts.size() < MAX_PARTS; ) {
            BatchHeader header = headers.next();
            RecordBatch batch = headers.lastWithoutRecords();
            while (!ahead.isEmpty() && ahead.element().firstOffset() < header.nextOffset()) {
                producers.add(ahead.remove().producerId());
            }
            if (batch.isControl()) {
                producers.remove(batch.producerId());
            }
            if (!batch.isTransactional() || !producers.contains(batch.producerId())) {
                kept.add(whole, position, header.sizeInBytes());
            } else if (!headers.hasNext()) { // an empty batch moves the consumer past the omitted ones
                RecordBatch hole = Hole.of(1, batch.baseOffset(), batch.lastOffsetDelta() + 1L, batch.leaderEpoch());
                kept.add(LogSlice.of(hole.buffer()), 0, hole.sizeInBytes());
            }
            position += header.sizeInBytes();
        }
        return kept;
    }

    private void add(LogSlice source, int start, int bytes) {
        size += bytes;
        if (!parts.isEmpty() && parts.getLast().start() + parts.getLast().size() == start) {
            Part last = parts.removeLast();
            parts.add(new Part(source, last.start(), last.size() + bytes));
        } else {
            parts.add(new Part(source, start, bytes));
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        long sent = 0;
        long partStart = 0;
        for (Part part : parts) {
            long skipped = position + sent - partStart;
            long wanted = Math.min(count - sent, part.size() - skipped);
            if (wanted > 0) {
                long written = part.source().transferTo(part.start() + skipped, wanted, target);
                sent += written;
                if (written < wanted) {
                    break;
                }
            }
            partStart += part.size();
        }
        return sent;
    }

    @Override
    public ByteBuffer toBuffer() {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        read(0, bytes);
        return bytes.flip();
    }

    @Override
    public void close() {
        whole.close();
    }
}
