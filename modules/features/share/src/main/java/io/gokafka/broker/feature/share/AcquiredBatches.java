package io.gokafka.broker.feature.share;

import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.common.memory.Reservation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;

/**
 * The batches of a share fetch response, as references into storage, so that a worker that reads its response slowly holds no heap. Only
 * the jobs of an ordered queue are on the heap.
 *
 * <p>Threading: one thread at a time.
 */
final class AcquiredBatches implements LogSlice {

    /** Consecutive batches from one read. The position and size are in bytes. */
    record Run(Source read, int position, int size) {}

    /** The bytes of one read. */
    sealed interface Source {
        long transferTo(long position, long count, WritableByteChannel target) throws IOException;

        void close();
    }

    record InStorage(StoredBatches batches) implements Source {
        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return batches.transferTo(position, count, target);
        }

        @Override
        public void close() {
            batches.close();
        }
    }

    record InHeap(LogSlice batch, Reservation memory) implements Source {
        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return batch.transferTo(position, count, target);
        }

        @Override
        public void close() {
            memory.close();
        }
    }

    private final List<Run> runs;
    private final int size;
    private final Runnable ifUnsent;
    private boolean isUnsent = true;
    private boolean isClosed;

    /** {@code ifUnsent} runs when the slice is closed before any byte was read. */
    AcquiredBatches(List<Run> runs, Runnable ifUnsent) {
        this.runs = runs;
        this.size = runs.stream().mapToInt(Run::size).sum();
        this.ifUnsent = ifUnsent;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        long sent = 0;
        long runStart = 0;
        for (Run run : runs) {
            long within = position + sent - runStart;
            if (within < 0 || sent == count) {
                break; // the target is full for now
            }
            if (within < run.size) {
                sent += run.read.transferTo(run.position + within, Math.min(count - sent, run.size - within), target);
            }
            runStart += run.size;
        }
        isUnsent = false;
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
        if (isClosed) {
            return;
        }
        isClosed = true;
        runs.forEach(run -> run.read().close());
        if (isUnsent) {
            ifUnsent.run();
        }
    }
}
