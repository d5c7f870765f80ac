package io.gokafka.storage.rocksdb;

import io.gokafka.api.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One batch for which the {@link ReadMemory} had no room. It is read when its bytes are wanted, and kept if there is room by then. Otherwise it
 * is read again for each piece that is sent. So it cannot be sent once it was deleted or compacted; the client then asks again.
 *
 * <p>For one thread at a time.
 */
final class DeferredSlice implements LogSlice {
    /** What one connection holds outside of the memory's limit. */
    private static final int PIECE = 128 << 10;

    private final int size;
    private final Supplier<ByteBuffer> read;
    private final ReadMemory memory;
    private @Nullable LogSlice kept;

    /** @param read reads the batch, or throws when the log does not have it any more */
    DeferredSlice(int size, Supplier<ByteBuffer> read, ReadMemory memory) {
        this.size = size;
        this.read = read;
        this.memory = memory;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        LogSlice whole = kept;
        if (whole != null) {
            return whole.transferTo(position, count, target);
        }
        int from = Math.toIntExact(position);
        int length = (int) Math.min(Math.min(count, PIECE), size - from);
        return target.write(memory.beyondTheLimit(() -> piece(from, length)));
    }

    private ByteBuffer piece(int from, int length) {
        ByteBuffer batch = read.get();
        if (memory.tryTake(batch.capacity())) {
            kept = new CopiedSlice(batch, memory);
        }
        return ByteBuffer.allocate(length).put(batch.slice(from, length)).flip();
    }

    /** The caller has a budget of its own for these bytes. */
    @Override
    public ByteBuffer toBuffer() {
        LogSlice whole = kept;
        return whole == null ? read.get() : whole.toBuffer();
    }

    @Override
    public void close() {
        if (kept != null) {
            kept.close();
        }
    }
}
