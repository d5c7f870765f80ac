package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The shared log's garbage collector. Each pass <em>scans</em> the files (works out how much of each is live), deletes those with no live
 * bytes, rewrites those that the {@link RewritePlanner} selects, and runs the {@link Gatherer}.
 *
 * <p>Not thread-safe.
 */
final class Reclaimer {

    /** How long rewriting continues after one scan, or {@link #SCANS_OF_REWRITING} times the scan's duration if that is longer. */
    private static final Duration REWRITE_TIME = Duration.ofSeconds(5);

    private static final int SCANS_OF_REWRITING = 20;
    private static final Duration MAX_REWRITE_TIME = Duration.ofMinutes(1);
    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(5);
    private static final Duration SETTLING_INTERVAL = Duration.ofSeconds(30);

    /** Producers count as paused if the active file grows by less than this between two checks. */
    private static final int BYTES_PER_PAUSE = 4 << 10;

    /** The minimum growth before another pause is acted on, so that an idle broker does nothing. */
    private static final int BYTES_BETWEEN_PAUSES = 1 << 20;

    /** With more files than this, the directory is not listed in every pass. */
    private static final int LISTED_FILES_PER_PASS = 4096;

    /**
     * The complete files at one point in time, and what was live in them. An older liveness would mistake a newer file's entries for dead,
     * so all three components are replaced together.
     *
     * @param generation the index generation
     */
    private record Scan(long generation, Liveness liveness, Map<Integer, FileUsage> files) {}

    private final SharedLog shared;
    private final Places places;
    private final Logs logs;
    private final LogWriter writer;
    private final FileRewriter rewriter;
    private final RewritePlanner planner;
    private final ExpiryForecast forecast;
    private final GatherQueue toGather;
    private final LongSupplier steadyMillis;
    private final ErasurePolicy erasure;
    private final FileCounts counts;
    private final SpaceWatch watch;
    private final ReserveFile reserve;
    private final Clock clock;
    private LongSupplier nanos = System::nanoTime;
    private Scan scan = new Scan(0, new Liveness(List.of()), new TreeMap<>());

    /** The active file at the last scan. */
    private FileUsage active = new FileUsage(0, 0, 0, 0, 0, Instant.EPOCH);

    private Duration scanTime = Duration.ZERO;
    private long scannedAt;
    private long passes;
    private long endAtLastLook;
    private long endAtLastPause;

    Reclaimer(SharedLog shared, FileRewriter rewriter, Engine.Options options) {
        this.reserve = options.reserve();
        this.shared = shared;
        this.places = rewriter.places();
        this.logs = rewriter.logs();
        this.writer = rewriter.writer();
        this.rewriter = rewriter;
        this.forecast = new ExpiryForecast(places.index(), logs, options);
        this.planner = new RewritePlanner(options, places.files(), forecast::expiresSoon);
        this.steadyMillis = options::steadyMillis;
        this.toGather = new GatherQueue(Place.file(shared.end()), options.steadyMillis());
        this.erasure = options.erasure();
        this.counts = new FileCounts(
                places.index(),
                () -> new Liveness(shared.betweenFrames(() -> Liveness.Owner.of(logs))),
                options::steadyMillis,
                erasure.recountInterval());
        this.watch = options.watch();
        this.clock = options.clock();
    }

    /** For tests. */
    void measureTimeBy(LongSupplier source) {
        nanos = source;
    }

    /** For tests. */
    FileCounts counts() {
        return counts;
    }

    /** Runs one pass, and returns whether another one right away might free more. */
    boolean pass() throws IOException, InterruptedException {
        places.files().deleteRetired();
        if (passes++ % (1 + scan.files().size() / LISTED_FILES_PER_PASS) == 0) {
            places.files().closeVanished();
        }
        deleteDeadFiles(List.of());
        List<IndexKeys.SegmentKey> deadSegments = counts.takeDeadSegments();
        if (!deadSegments.isEmpty()) {
            places.index().deleteSegments(deadSegments);
        }
        boolean hasRewritten = rewriteForAWhile();
        boolean hasGathered = gather();
        if (rollIfDue() || hasRewritten || hasGathered) {
            return true;
        }
        reserve.resize(
                scan.files().values().stream().mapToLong(FileUsage::length).sum(),
                places.index().read(IndexDatabase::mergeBytes));
        return false;
    }

    /** Runs a new scan, fsyncs the frames that it is based on, and deletes the files with no live bytes. */
    private void deleteDeadFiles(List<Integer> beingRewritten) throws IOException {
        long generation = places.index().generation();
        long began = nanos.getAsLong();
        long end = shared.end();
        // List the chunks before capturing the logs' state, or new entries would look deleted.
        List<ChunkSummary> newest = recentChunks(Place.file(end));
        Liveness liveness = counts.update();
        Map<Integer, FileUsage> files = new TreeMap<>();
        counts.all().forEach((file, count) -> files.put(file, usage(file, count.length(), count.bytes(), liveness)));
        active = usage(Place.file(end), Place.position(end), EntryBytes.of(newest, liveness), liveness);
        scan = new Scan(generation, liveness, files);
        scannedAt = nanos.getAsLong();
        scanTime = Duration.ofNanos(scannedAt - began);

        shared.sync();
        List<Integer> dead = scan.files().values().stream()
                .filter(file -> file.liveBytes() == 0 && !beingRewritten.contains(file.file()))
                .map(FileUsage::file)
                .toList();
        if (!dead.isEmpty()) {
            reserve.makeRoom(0);
            var _ = retire(generation, dead, List::of);
        }
        List<FileUsage> all = allFiles();
        forecast.scanned(liveness);
        planner.scanned(all);
        watch.publish(all, planner.checkOverdue(all));
    }

    private List<FileUsage> allFiles() {
        List<FileUsage> all = new ArrayList<>(scan.files().values());
        if (!scan.files().containsKey(active.file())) {
            all.add(active);
        }
        return all;
    }

    private long nanosOfRewriting() {
        return Math.clamp(SCANS_OF_REWRITING * scanTime.toNanos(), REWRITE_TIME.toNanos(), MAX_REWRITE_TIME.toNanos());
    }

    /** Keeps a slow rewrite from delaying the deletion of files that are entirely dead. */
    private boolean deleteDeadFilesIfDue(List<Integer> beingRewritten) throws IOException {
        boolean isDue = nanos.getAsLong() - scannedAt > nanosOfRewriting();
        if (isDue) {
            deleteDeadFiles(beingRewritten);
        }
        return isDue;
    }

    /** Returns whether anything was tried. */
    private boolean rewriteForAWhile() throws IOException, InterruptedException {
        long end = nanos.getAsLong() + nanosOfRewriting();
        boolean tried = false;
        for (List<FileUsage> chosen = choose(); !chosen.isEmpty(); chosen = choose()) {
            tried = true;
            if (!rewrite(chosen, scan) || nanos.getAsLong() - end > 0) {
                break;
            }
        }
        return tried;
    }

    private List<FileUsage> choose() throws IOException {
        return planner.next(
                List.copyOf(scan.files().values()),
                file -> counts.scatter(file).needsSorting(),
                reserve.availableBytes(),
                isFull());
    }

    /** Returns whether anything was tried. */
    private boolean gather() throws IOException, InterruptedException {
        long freeBytes = isFull() ? 0 : reserve.availableBytes();
        NavigableMap<Integer, Long> waiting = new TreeMap<>();
        scan.files().forEach((file, usage) -> {
            long rows = counts.scatter(file).quietRows();
            if (rows > 0 && SortPolicy.allows(usage, freeBytes)) {
                waiting.put(file, rows);
            }
        });
        Set<Integer> due = toGather.next(waiting, steadyMillis.getAsLong());
        if (!due.isEmpty()) {
            List<Integer> numbers = List.copyOf(due);
            List<FileUsage> files = scan.files().values().stream()
                    .filter(file -> due.contains(file.file()))
                    .toList();
            new Gatherer(places, rewriter)
                    .gather(files, scan.liveness(), scan.generation(), () -> deleteDeadFilesIfDue(numbers));
            counts.forget(due);
        }
        return !due.isEmpty();
    }

    /** Also checks the disk itself, because a broker with no reserve of its own never reports it as full. */
    private boolean isFull() throws IOException {
        return watch.isFull() || reserve.isDiskExhausted();
    }

    /** Whether the broker is rejecting writes for lack of space. Does no I/O. */
    boolean isSpaceAwaited() {
        return watch.isFull();
    }

    /** How long the last pass took to compare the files with the logs. */
    Duration scanTime() {
        return scanTime;
    }

    /** How long until the next pass is due if no log changes. */
    Duration idleTime() {
        boolean awaitsSettling = scan.files().values().stream().anyMatch(planner::awaitsSettling);
        Duration time = toGather.hasWork() ? GatherQueue.MAX_WAIT : awaitsSettling ? SETTLING_INTERVAL : IDLE_INTERVAL;
        boolean awaitsErasure = counts.awaitsRecount() || allFiles().stream().anyMatch(file -> file.deletedBytes() > 0);
        return awaitsErasure ? Collections.min(List.of(time, erasure.checkInterval())) : time;
    }

    private FileUsage usage(int file, long length, EntryBytes entries, Liveness liveness) {
        long live = entries.live() + liveness.snapshotBytes(file);
        FileUsage before = scan.files().get(file);
        return before != null && before.liveBytes() == live && before.deletedBytes() == entries.deleted()
                ? before
                : new FileUsage(file, length, live, entries.deleted(), entries.rows(), clock.instant());
    }

    /** False when the index was replaced since the scan. */
    private boolean rewrite(List<FileUsage> chosen, Scan chosenBy) throws IOException, InterruptedException {
        long live = chosen.stream().mapToLong(FileUsage::liveBytes).sum();
        reserve.makeRoom(live + live / 4); // other writes go on beside the rewrite
        chosen.stream()
                .filter(file -> counts.scatter(file.file()).needsSorting() && !RewritePolicy.isMostlyDead(file))
                .forEach(file -> places.readAhead().wholeFile(file.file(), file.length()));
        try (MovedFile target = new MovedFile(places.files(), rewriter.salt())) {
            List<Integer> files = chosen.stream().map(FileUsage::file).toList();
            Set<Integer> emptied = rewriter.copy(files, chosenBy.liveness(), target, () -> deleteDeadFilesIfDue(files));
            chosen.stream().filter(file -> !emptied.contains(file.file())).forEach(planner::markStuck);
            shared.sync(); // the moved snapshots, and newer snapshots that have made a move needless
            return emptied.isEmpty() || retire(chosenBy.generation(), emptied, () -> counted(target.publish()));
        }
    }

    private List<IndexedFile> counted(List<IndexedFile> moved) {
        moved.forEach(file -> scan.files()
                .put(
                        file.file(),
                        new FileUsage(
                                file.file(),
                                file.length(),
                                file.length(),
                                0,
                                file.chunks().stream().mapToLong(Chunk::count).sum(),
                                clock.instant())));
        return moved;
    }

    private boolean retire(long generation, Collection<Integer> files, Supplier<List<IndexedFile>> publish)
            throws IOException {
        places.files().announceRemoval(); // a copy lacks dead entries, which a slow reader may still look up
        boolean retired = places.index()
                .replace(generation, files, publish, () -> places.recent().forgetBefore(Collections.max(files) + 1));
        files.forEach(scan.files()::remove);
        places.files().deleteRetired();
        return retired;
    }

    /** See {@link SharedLog#followLoad}. */
    void followLoad() {
        shared.followLoad();
    }

    /** Completes the active file when producers pause and the file is worth sorting or gathering. To be called about once a second. */
    void rollInPause() throws IOException {
        long end = shared.end();
        if (end - endAtLastLook < BYTES_PER_PAUSE && end - endAtLastPause >= BYTES_BETWEEN_PAUSES) {
            endAtLastPause = end;
            Scatter scatter = Scatter.of(Place.file(end), Place.position(end), recentChunks(Place.file(end)));
            if (planner.rollsInPause(scatter, Place.position(end)) && !isFull()) {
                writer.roll();
            }
        }
        endAtLastLook = end;
    }

    private List<ChunkSummary> recentChunks(int file) {
        return places.recent().ofFile(file).stream().map(ChunkSummary::of).toList();
    }

    private boolean rollIfDue() throws IOException {
        boolean rolls = planner.rolls(active, reserve.availableBytes(), isFull());
        if (rolls && Place.file(shared.end()) == active.file()) {
            reserve.makeRoom(0);
            writer.roll();
        }
        return rolls;
    }
}
