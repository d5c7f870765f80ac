package io.gokafka.storage.rocksdb.shared;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the files whose live entries are moved. A file that retention is emptying is better left alone, so a file is rewritten only when:
 *
 * <ul>
 *   <li>the dead bytes of all files exceed a quarter of the live bytes, and no other file is deader. On a nearly full disk, a twentieth is enough;
 *   <li>most of the file is dead, and nothing more has died for five minutes;
 *   <li>the file is one of many small files;
 *   <li>the deleted entries of all files exceed the free space, and no other file is deader.
 * </ul>
 *
 * <p>The first three rules skip a file whose live data expires soon. The dead bytes may then exceed the first limit by the live bytes,
 * but by no more than half of the free space.
 *
 * <p>{@link RewritePlanner} adds the files that a full disk or the age of a deletion calls for.
 *
 * <p>Pure.
 *
 * @param expiresSoon whether retention will soon drop most live bytes of a file; asked only about files that would be rewritten otherwise
 */
record RewritePolicy(long fileBytes, Predicate<FileUsage> expiresSoon) {
    static final Duration SETTLED = Duration.ofMinutes(5);

    private static final int WASTE_DIVISOR = 4;
    private static final int WASTE_DIVISOR_WHEN_SHORT = 20;

    /** The disk counts as nearly full when its free space is less than 1/n of the live bytes. */
    private static final int SHORT_DIVISOR = 5;

    /** The maximum number of bytes copied per byte freed when space is running out. */
    private static final int MAX_COST_WHEN_SHORT = 256;

    /** The same limit while the broker is rejecting writes. */
    private static final int MAX_COST_WHEN_FULL = 4096;

    private static final int MARGIN_DIVISOR = 8;
    private static final int SMALL_FILE_DIVISOR = 8;
    private static final int MAX_SMALL_FILES = 16;
    private static final int MIN_GROWTH_PER_MERGE = 4;
    private static final int MAX_FILES_PER_REWRITE = 256;
    private static final int ROLL_DIVISOR = 128;

    /**
     * The files worth rewriting, in ascending order of live share.
     *
     * @param files must all have live bytes
     * @param canRewrite false for files that must stay
     */
    List<FileUsage> wanted(List<FileUsage> files, Predicate<FileUsage> canRewrite, long freeBytes, Instant now) {
        long live = files.stream().mapToLong(FileUsage::liveBytes).sum();
        List<FileUsage> candidates = files.stream()
                .filter(canRewrite)
                .sorted(Comparator.comparingDouble(FileUsage::liveShare))
                .toList();
        long excess = candidates.stream().mapToLong(FileUsage::deadBytes).sum()
                - live / (freeBytes < live / SHORT_DIVISOR ? WASTE_DIVISOR_WHEN_SHORT : WASTE_DIVISOR);
        long excessForExpiring = Math.min(live, freeBytes / 2);
        Set<FileUsage> merged = toMerge(candidates);
        long beyondFree = candidates.stream()
                        .filter(RewritePolicy::helpsShortDisk)
                        .mapToLong(FileUsage::deletedBytes)
                        .sum()
                - freeBytes;
        List<FileUsage> wanted = new ArrayList<>();
        for (FileUsage file : candidates) {
            boolean isWasteful = isWorthCopying(file) && (excess > 0 || hasSettled(file, now));
            if ((beyondFree > 0 && helpsShortDisk(file))
                    || merged.contains(file)
                    || (isWasteful && (excess > excessForExpiring || !expiresSoon.test(file)))) {
                wanted.add(file);
                if (fitsAlone(file, freeBytes)) {
                    excess -= file.deadBytes();
                    beyondFree -= file.deletedBytes();
                }
            }
        }
        return wanted;
    }

    private static boolean hasSettled(FileUsage file, Instant now) {
        return isMostlyDead(file) && Duration.between(file.since(), now).abs().compareTo(SETTLED) >= 0;
    }

    /** Skips a file much larger than the other small files, or each merge would copy the previous merge's output again. */
    private Set<FileUsage> toMerge(List<FileUsage> candidates) {
        List<FileUsage> small = candidates.stream()
                .filter(file -> isSmall(file.length()) && file.liveRows() < SharedLog.MAX_ROWS_OF_FILE / 2)
                .toList();
        List<FileUsage> lasting = small.size() > MAX_SMALL_FILES
                ? small.stream().filter(expiresSoon.negate()).toList()
                : List.of();
        if (lasting.size() <= MAX_SMALL_FILES) {
            return Set.of();
        }
        long bytes = lasting.stream().mapToLong(FileUsage::liveBytes).sum();
        return lasting.stream()
                .filter(file -> file.liveBytes() <= bytes / MIN_GROWTH_PER_MERGE)
                .collect(Collectors.toSet());
    }

    /**
     * The files of the next rewrite. One file may take most of the free space. Several files take at most half, and at most one file's size, so that the
     * {@link ReserveFile} has room for a rewrite of the copy. The copy's index is built in memory, so the copy has no more batches than an appended file.
     */
    List<FileUsage> fitting(List<FileUsage> wanted, long freeBytes) {
        List<FileUsage> chosen = new ArrayList<>();
        long bytes = 0;
        long rows = 0;
        for (FileUsage file : wanted) {
            if (chosen.isEmpty()
                    ? fitsAlone(file, freeBytes)
                    : chosen.size() < MAX_FILES_PER_REWRITE
                            && rows + file.liveRows() <= SharedLog.MAX_ROWS_OF_FILE
                            && bytes + file.liveBytes() <= Math.min(fileBytes, freeBytes / 2)) {
                chosen.add(file);
                bytes += file.liveBytes();
                rows += file.liveRows();
            }
        }
        return chosen.size() == 1
                        && !isWorthCopying(chosen.getFirst())
                        && chosen.getFirst().deletedBytes() == 0
                ? List.of()
                : chosen;
    }

    static boolean fitsAlone(FileUsage file, long freeBytes) {
        return file.liveBytes() <= freeBytes - freeBytes / MARGIN_DIVISOR;
    }

    /** A copy has no deleted entries, so only a further deletion can call for a second copy. */
    static boolean helpsShortDisk(FileUsage file) {
        return file.deletedBytes() > file.liveBytes() / MAX_COST_WHEN_SHORT;
    }

    static boolean helpsFullDisk(FileUsage file) {
        return file.deletedBytes() > file.liveBytes() / MAX_COST_WHEN_FULL;
    }

    /** Without this limit, a nearly full disk could copy its one small file for ever. */
    private static boolean isWorthCopying(FileUsage file) {
        return file.deadBytes() > file.liveBytes() / WASTE_DIVISOR_WHEN_SHORT;
    }

    static boolean isMostlyDead(FileUsage file) {
        return file.deadBytes() > file.liveBytes();
    }

    /** Whether the active file is worth completing early, so that its dead bytes can go. */
    boolean rolls(FileUsage active) {
        return isMostlyDead(active) && active.deadBytes() >= fileBytes / ROLL_DIVISOR;
    }

    /** A new file takes space too, so a few deleted bytes are not worth one. */
    boolean rollsWhenFull(FileUsage active) {
        return active.deletedBytes() >= fileBytes / ROLL_DIVISOR;
    }

    boolean isSmall(long length) {
        return length < fileBytes / SMALL_FILE_DIVISOR;
    }
}
