package io.gokafka.storage.rocksdb.shared;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the files whose live entries are moved. A file that retention is emptying is better left alone, so a file is rewritten only when:
 *
 * <ul>
 *   <li>the dead bytes of all files exceed a quarter of the live bytes, and no other file is deader. On a nearly full disk, a twentieth is enough;
 *   <li>most of the file is dead, and nothing more has died for five minutes;
 *   <li>the file is one of many small files.
 * </ul>
 *
 * <p>Pure.
 */
record RewritePolicy(long fileBytes) {
    static final Duration SETTLED = Duration.ofMinutes(5);

    private static final int WASTE_DIVISOR = 4;
    private static final int WASTE_DIVISOR_WHEN_SHORT = 20;

    /** The disk is nearly full when its free bytes are fewer than this part of the live bytes. */
    private static final int SHORT_DIVISOR = 5;

    private static final int MARGIN_DIVISOR = 8;
    private static final int SMALL_FILE_DIVISOR = 8;
    private static final int MAX_SMALL_FILES = 16;
    private static final int MAX_FILES_OF_A_REWRITE = 256;
    private static final int ROLL_DIVISOR = 128;

    /**
     * The files of the next rewrite: about one file's worth of live bytes. One file may take most of the free space, and several files take at most half.
     *
     * @param files each has live bytes
     * @param canRewrite false for files that must stay
     */
    List<FileUsage> choose(List<FileUsage> files, Predicate<FileUsage> canRewrite, long freeBytes, Instant now) {
        long live = files.stream().mapToLong(FileUsage::liveBytes).sum();
        List<FileUsage> candidates = files.stream()
                .filter(canRewrite)
                .sorted(Comparator.comparingDouble(FileUsage::liveShare))
                .toList();
        long excess = candidates.stream().mapToLong(FileUsage::deadBytes).sum()
                - live / (freeBytes < live / SHORT_DIVISOR ? WASTE_DIVISOR_WHEN_SHORT : WASTE_DIVISOR);
        boolean mergesSmall = candidates.stream().filter(this::isSmall).count() > MAX_SMALL_FILES;
        List<FileUsage> chosen = new ArrayList<>();
        long bytes = 0;
        for (FileUsage file : candidates) {
            boolean isWanted = (excess > 0 && isWorthCopying(file))
                    || (mergesSmall && isSmall(file))
                    || (isMostlyDead(file)
                            && Duration.between(file.since(), now).abs().compareTo(SETTLED) >= 0);
            if (isWanted
                    && bytes < fileBytes
                    && chosen.size() < MAX_FILES_OF_A_REWRITE
                    && bytes + file.liveBytes() <= freeBytes - freeBytes / (chosen.isEmpty() ? MARGIN_DIVISOR : 2)) {
                chosen.add(file);
                bytes += file.liveBytes();
                excess -= file.deadBytes();
            }
        }
        return chosen.size() == 1 && !isWorthCopying(chosen.getFirst()) ? List.of() : chosen;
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

    private boolean isSmall(FileUsage file) {
        return file.length() < fileBytes / SMALL_FILE_DIVISOR;
    }
}
