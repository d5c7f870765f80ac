package io.gokafka.storage.rocksdb.shared;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which chunks the {@link Gatherer} copies. A small batch between the batches of busy logs costs its reader a separate read and a
 * full page of disk I/O. A log is <em>quiet</em> in a file if its batches are small and make up little of that file.
 *
 * <p>Pure.
 */
final class GatherPolicy {
    /** Copying leaves the originals as dead bytes, so quiet logs may make up at most 1/n of a file. */
    private static final int BUDGET_DIVISOR = 5;

    private static final int TINY_BATCH_BYTES = 1 << 10;

    /** The copy of a larger batch saves less, so its bytes count this many times against the budget. */
    private static final int WEIGHT_OF_LARGER_BATCHES = 3;

    /** One log's share of a file. */
    private record Share(long bytes, long rows) {
        Share plus(Share other) {
            return new Share(bytes + other.bytes, rows + other.rows);
        }

        long cost() {
            return bytes < rows * TINY_BATCH_BYTES ? bytes : WEIGHT_OF_LARGER_BATCHES * bytes;
        }
    }

    private GatherPolicy() {}

    /** The quiet logs of a file with these chunks. A moved file is sorted, and has no quiet logs. */
    static Set<Long> quietLogs(int file, long length, List<ChunkSummary> chunks) {
        if (LogFolder.isMoved(file)) {
            return Set.of();
        }
        Map<Long, Share> shares = new HashMap<>();
        chunks.forEach(
                chunk -> shares.merge(chunk.log(), new Share(chunk.storedBytes(), chunk.maxRows()), Share::plus));
        Collection<Share> quiet = shares.values();
        quiet.removeIf(share -> share.bytes() >= share.rows() * SharedBlocks.PAGE_BYTES);
        while (quiet.stream().mapToLong(Share::cost).sum() > length / BUDGET_DIVISOR) {
            // Drop logs of similar size together: copying only some partitions of a busy topic would not help a
            // consumer that rereads it.
            long largest = quiet.stream().mapToLong(Share::cost).max().orElseThrow();
            quiet.removeIf(share -> share.cost() > largest / 2);
        }
        return shares.keySet();
    }

    /**
     * Whether the pages that a chunk touches total more than twice its size. False for data written contiguously, as by a compaction or a
     * replica that is catching up.
     */
    static boolean isSparse(Chunk chunk) {
        long pages = 0;
        long lastPage = -1;
        for (int row = 0; row < chunk.count(); row++) {
            long endPage = (chunk.endPosition(row) - 1) / SharedBlocks.PAGE_BYTES;
            pages += endPage - Math.max(lastPage, chunk.position(row) / SharedBlocks.PAGE_BYTES - 1L);
            lastPage = endPage;
        }
        return pages * SharedBlocks.PAGE_BYTES > 2L * chunk.bytes();
    }
}
