package io.gokafka.storage.rocksdb.shared;

import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the next rewrite, for space, erasure or sorting, and warns the operator when rewrites cannot do their job. Not thread-safe. */
final class RewritePlanner {
    private static final System.Logger LOG = System.getLogger(RewritePlanner.class.getName());

    /** Fewer quiet batches in the active file are read quickly enough. */
    private static final int QUIET_ROWS_PER_ROLL = 1_000;

    private final RewritePolicy space;
    private final ErasurePolicy erasure;
    private final DeletionAges ages;
    private final SharedFiles present;
    private final Clock clock;

    /** Files with damaged live bytes. Such a file is tried again when more of it has died. */
    private final Set<FileUsage> stuck = new HashSet<>();

    /** Files that had deletions while the disk was full. All of them are rewritten, or the disk would fill up again immediately. */
    private final Set<Integer> awaited = new HashSet<>();

    private boolean isTurnOfErasure;
    private boolean lacksRoom;
    private boolean isOverdue;

    RewritePlanner(Engine.Options options, SharedFiles present, Predicate<FileUsage> expiresSoon) {
        this.space = new RewritePolicy(options.fileBytes(), expiresSoon);
        this.erasure = options.erasure();
        this.ages = new DeletionAges(options.directory().path(), options.clock(), options::steadyMillis, erasure);
        this.present = present;
        this.clock = options.clock();
    }

    /** Takes the result of a new scan of all files, including the active one. */
    void scanned(List<FileUsage> files) {
        if (!stuck.isEmpty()) {
            stuck.retainAll(new HashSet<>(files));
        }
        awaited.removeIf(file -> !present.has(file));
        ages.note(withDeletions(files), present::has);
        ages.saveIfDue();
    }

    void markStuck(FileUsage file) {
        stuck.add(file);
    }

    /** The complete files of the next rewrite. Space and erasure take turns, unless the disk is full. Sorting comes last. */
    List<FileUsage> next(List<FileUsage> files, IntPredicate isScattered, long freeBytes, boolean isFull) {
        List<FileUsage> withDeletions =
                withDeletions(files).stream().filter(this::canRewrite).toList();
        if (isFull) {
            withDeletions.stream().filter(RewritePolicy::helpsShortDisk).forEach(file -> awaited.add(file.file()));
        }
        List<FileUsage> forSpace = Stream.concat(
                        space.wanted(files, this::canRewrite, freeBytes, clock.instant()).stream(),
                        withDeletions.stream()
                                .filter(file ->
                                        awaited.contains(file.file()) || (isFull && RewritePolicy.helpsFullDisk(file))))
                .sorted(Comparator.comparingDouble(FileUsage::liveShare))
                .toList();
        List<FileUsage> forErasure = erasure.due(withDeletions, ages::of);
        isTurnOfErasure = !isTurnOfErasure && !isFull;
        List<FileUsage> wanted = (isTurnOfErasure ? Stream.of(forErasure, forSpace) : Stream.of(forSpace, forErasure))
                .flatMap(List::stream)
                .distinct()
                .toList();
        List<FileUsage> chosen = space.fitting(wanted, freeBytes);
        warnOfRoom(chosen.isEmpty() ? wanted : List.of(), freeBytes);
        if (!chosen.isEmpty() || isFull) {
            return chosen;
        }
        return SortPolicy.next(
                        files.stream().filter(file -> isScattered.test(file.file()) && canRewrite(file)), freeBytes)
                .stream()
                .toList();
    }

    private void warnOfRoom(List<FileUsage> left, long freeBytes) {
        Optional<FileUsage> tooLarge = left.stream()
                .filter(file -> !RewritePolicy.fitsAlone(file, freeBytes))
                .findFirst();
        if (tooLarge.isPresent() && !lacksRoom) {
            LOG.log(
                    Level.WARNING,
                    "Cannot reclaim space from deleted records: the live records in {0} need {1} bytes, but the disk only has room for {2}. Free up that much disk space",
                    present.folder().file(tooLarge.get().file()),
                    tooLarge.get().liveBytes(),
                    freeBytes);
        }
        lacksRoom = tooLarge.isPresent();
    }

    /** Whether to roll the active file now, so that it can be rewritten. */
    boolean rolls(FileUsage active, long freeBytes, boolean isFull) {
        boolean isDue = (isFull && space.rollsWhenFull(active))
                || !erasure.due(withDeletions(List.of(active)), ages::of).isEmpty();
        return space.rolls(active) || (isDue && RewritePolicy.fitsAlone(active, freeBytes));
    }

    /** Whether to roll the active file while producers are paused. A small file would later be merged, copying its busy logs too. */
    boolean rollsInPause(Scatter active, long length) {
        return active.needsSorting() || (active.quietRows() >= QUIET_ROWS_PER_ROLL && !space.isSmall(length));
    }

    /** Whether a file will be rewritten if nothing changes for a while. */
    boolean awaitsSettling(FileUsage file) {
        return RewritePolicy.isMostlyDead(file) && canRewrite(file);
    }

    /** Returns the deleted bytes in files that are past the erasure deadline, and warns when that becomes nonzero. */
    long checkOverdue(List<FileUsage> files) {
        long bytes = withDeletions(files).stream()
                .filter(file -> ages.of(file).compareTo(erasure.limit()) > 0)
                .mapToLong(FileUsage::deletedBytes)
                .sum();
        if (bytes > 0 && !isOverdue) {
            LOG.log(
                    Level.WARNING,
                    "{0} bytes of deleted records have remained in {1} for longer than {2} allows. If this persists and there are no warnings about damage or low disk space, increase {3}",
                    bytes,
                    present.folder().path(),
                    RocksSettings.ERASE_WITHIN.name(),
                    RocksSettings.REWRITE_RATE.name());
        }
        isOverdue = bytes > 0;
        return bytes;
    }

    private boolean canRewrite(FileUsage file) {
        return !stuck.contains(file);
    }

    private static List<FileUsage> withDeletions(List<FileUsage> files) {
        return files.stream().filter(file -> file.deletedBytes() > 0).toList();
    }
}
