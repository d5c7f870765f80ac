package io.gokafka.storage.rocksdb.shared;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether an appended file is rewritten only to sort its entries by log. When small entries of many logs alternate, a reader needs a
 * system call and a page from the disk for each entry. In a sorted file, a reader needs one read for each chunk.
 *
 * <p>Pure.
 */
final class SortPolicy {
    /** Fewer reads take too little time to matter. */
    private static final int MIN_SAVED_READS = 10_000;

    private static final int MAX_COPIED_BYTES_PER_SAVED_READ = 1 << 10;

    /** Sorting frees next to nothing, so sorting leaves the last space to the rewrites that free space. */
    private static final int FREE_BYTES_PER_COPIED_BYTE = 8;

    private SortPolicy() {}

    static boolean isScattered(int file, long length, List<ChunkSummary> chunks) {
        long enough = Math.max(MIN_SAVED_READS, length / MAX_COPIED_BYTES_PER_SAVED_READ);
        if (LogFolder.isMoved(file)
                || chunks.stream().mapToLong(SortPolicy::savedReads).sum() < enough) {
            return false;
        }
        Map<Long, Long> byLog = chunks.stream()
                .collect(Collectors.groupingBy(ChunkSummary::log, Collectors.summingLong(SortPolicy::savedReads)));
        // The entries of a log that fills much of the file lie close together, and share their reads already.
        return byLog.values().stream()
                        .mapToLong(Long::longValue)
                        .filter(reads -> reads * ExtentSlice.MAX_GAP < length)
                        .sum()
                >= enough;
    }

    private static long savedReads(ChunkSummary chunk) {
        return chunk.maxRows() - 1;
    }

    /** The newest file comes first, because that file is still in the page cache. */
    static Optional<FileUsage> next(Stream<FileUsage> scattered, long freeBytes) {
        return scattered.filter(file -> allows(file, freeBytes)).max(Comparator.comparingInt(FileUsage::file));
    }

    /** Whether a file may be sorted or gathered now. A file that is mostly dead is left to die. */
    static boolean allows(FileUsage file, long freeBytes) {
        return !RewritePolicy.isMostlyDead(file) && file.liveBytes() <= freeBytes / FREE_BYTES_PER_COPIED_BYTE;
    }
}
