package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Collects frames in the {@link TailBuffer}, and writes them with direct I/O, which saves the kernel's copy and its page handling. The
 * writes still need an fsync.
 *
 * <p>A direct write covers whole blocks, so the last block is filled with {@link Padding}, and the next write starts with that block again.
 * Writes overlap, so they run one at a time. They wait for the disk, so a round's write runs while appends continue.
 */
final class DirectSink implements FrameSink {
    private static final int BLOCK = TailBuffer.BLOCK;

    private final TailBuffer cache;
    private final Padding padding;

    /** An append waits for the disk once this much is unwritten, so the cache evicts only bytes that are in the file. */
    private final int maxUnwritten;

    /** The place after the last byte. */
    private long end;

    /** Guards the fields below. Taken after the append lock. */
    private final ReentrantLock writing = new ReentrantLock();

    /** A copy, because appends keep filling the original, and memory must not change while the disk reads it. */
    private final ByteBuffer lastBlock =
            ByteBuffer.allocateDirect(2 * BLOCK).alignedSlice(BLOCK).slice(0, BLOCK);

    private @Nullable AppendedFile file;
    private volatile long written;

    /** @param cache has at least four blocks */
    DirectSink(TailBuffer cache, Padding padding) {
        this.cache = cache;
        this.padding = padding;
        this.maxUnwritten = cache.capacity() / 4;
    }

    @Override
    public void begin(AppendedFile next) {
        cache.begin(next.number());
        end = Place.startOf(next.number());
        writing.lock();
        try {
            file = next;
            written = end;
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void put(ByteBuffer bytes) throws IOException {
        for (int at = bytes.position(); at < bytes.limit(); ) {
            if (end - written >= maxUnwritten) {
                flush();
            }
            int count = Math.min(bytes.limit() - at, maxUnwritten);
            cache.put(bytes.slice(at, count));
            end += count;
            at += count;
        }
    }

    @Override
    public void flush() throws IOException {
        var _ = write(end);
    }

    @Override
    public Disk.Operation<?> endRound(long bytes) {
        long upTo = end;
        return () -> write(upTo);
    }

    /** Returns whether anything was left to write. */
    private boolean write(long upTo) throws IOException {
        writing.lock();
        try {
            if (written >= upTo) {
                return false;
            }
            long from = written & -BLOCK;
            Objects.requireNonNull(file).write(blocks(from, upTo), Place.position(from));
            written = upTo;
            return true;
        } finally {
            writing.unlock();
        }
    }

    private List<ByteBuffer> blocks(long from, long upTo) {
        long partial = upTo & -BLOCK;
        List<ByteBuffer> blocks = new ArrayList<>(cache.view(from, (int) (partial - from)));
        if (partial < upTo) {
            lastBlock.clear();
            cache.view(partial, (int) (upTo - partial)).forEach(lastBlock::put);
            blocks.add(lastBlock
                    .put(padding.at(Place.position(upTo), lastBlock.remaining()))
                    .flip());
        }
        blocks.removeIf(block -> !block.hasRemaining());
        return blocks;
    }

    @Override
    public boolean isWritten(long upTo) {
        return written >= upTo;
    }
}
