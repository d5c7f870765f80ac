package io.gokafka.storage.rocksdb.shared;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Detects when readers of several logs need the same block of a file, as when a topic is reread from the start, so that one large read can
 * serve them all. A lone reader gets only its own pages.
 *
 * <p>Not thread-safe.
 */
final class SharedBlocks {
    static final int BLOCK_BYTES = 1 << 20;
    static final int PAGE_BYTES = 4096;

    /** The page cache may drop a block, so a block that was read is soon forgotten. */
    static final Duration MEMORY = Duration.ofSeconds(1);

    /** A moved file has the logs of a topic side by side, so a larger block would mostly add other topics. */
    private static final int MOVED_BLOCK_BYTES = 64 << 10;

    /** Reading a full block takes about as long as fetching 1/n of it in small reads. */
    private static final int ENOUGH_DIVISOR = 8;

    private static final int MAX_BLOCKS = 8192;

    /** The range to read from disk. */
    enum Need {
        OWN_BYTES,
        WHOLE_BLOCK,
        NOTHING
    }

    private static final class Block {
        private final long firstLog;
        private long wantedBytes;
        private boolean isRead;

        Block(long firstLog) {
            this.firstLog = firstLog;
        }
    }

    private final Map<Long, Block> blocks = new HashMap<>();
    private final LongSupplier nanos;
    private long clearedAt;

    SharedBlocks(LongSupplier nanos) {
        this.nanos = nanos;
        this.clearedAt = nanos.getAsLong();
    }

    static int blockBytes(int file) {
        return LogFolder.isMoved(file) ? MOVED_BLOCK_BYTES : BLOCK_BYTES;
    }

    /** Call before each reader's series of {@link #want} calls. */
    void forgetIfOld() {
        if (nanos.getAsLong() - clearedAt >= MEMORY.toNanos() || blocks.size() > MAX_BLOCKS) {
            blocks.clear();
            clearedAt = nanos.getAsLong();
        }
    }

    /** Notes that a log's reader wants some bytes of the block that begins at a {@link Place}. */
    Need want(long log, long place, long bytes) {
        Block block = blocks.computeIfAbsent(place, _ -> new Block(log));
        if (block.isRead) {
            return Need.NOTHING;
        }
        block.wantedBytes += Math.max(bytes, PAGE_BYTES);
        block.isRead = log != block.firstLog && block.wantedBytes >= blockBytes(Place.file(place)) / ENOUGH_DIVISOR;
        return block.isRead ? Need.WHOLE_BLOCK : Need.OWN_BYTES;
    }
}
