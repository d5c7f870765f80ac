package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Frees space. A pass compares each complete file with the logs, deletes the files without live bytes, and rewrites the files that the
 * {@link RewritePolicy} chooses. No count of live bytes is kept between passes, so no count can go wrong.
 *
 * <p>For one thread.
 */
final class Reclaimer {
    private static final System.Logger LOG = System.getLogger(Reclaimer.class.getName());

    /** Rewrites go on from one survey for this long, or for this many times the survey's duration. */
    private static final Duration REWRITE_TIME = Duration.ofSeconds(5);

    private static final int SURVEYS_OF_REWRITING = 20;

    /**
     * The complete files at one moment, and what was live in those files then. An earlier liveness would take a later file's entries for dead, so
     * the three parts are replaced together.
     *
     * @param generation of the index
     */
    private record Survey(long generation, Liveness liveness, Map<Integer, FileUsage> files) {}

    private final SharedLog shared;
    private final Places places;
    private final Logs logs;
    private final LogWriter writer;
    private final FileRewriter rewriter;
    private final RewritePolicy policy;
    private final ReserveFile reserve;
    private final Clock clock;
    private LongSupplier nanos = System::nanoTime;
    private Survey survey = new Survey(0, new Liveness(List.of()), new TreeMap<>());

    /** Files with damaged live bytes. Such a file is tried again when more of it has died. */
    private final Set<FileUsage> stuck = new HashSet<>();

    private Duration surveyTime = Duration.ZERO;
    private long surveyedAt;
    private boolean lacksRoom;

    Reclaimer(SharedLog shared, FileRewriter rewriter, RewritePolicy policy, ReserveFile reserve, Clock clock) {
        this.reserve = reserve;
        this.shared = shared;
        this.places = rewriter.places();
        this.logs = rewriter.logs();
        this.writer = rewriter.writer();
        this.rewriter = rewriter;
        this.policy = policy;
        this.clock = clock;
    }

    /** For tests. */
    void measureTimeBy(LongSupplier source) {
        nanos = source;
    }

    /** Returns whether another pass may free more at once. */
    boolean pass() throws IOException, InterruptedException {
        places.files().deleteRetired();
        places.files().closeVanished();
        // Segments are listed before the logs are asked. Else a new segment would look dead.
        List<IndexKeys.SegmentKey> segments = places.index().read(IndexDatabase::segments);
        long end = shared.end();
        deleteDeadFiles(List.of());
        Liveness liveness = survey.liveness();
        List<IndexKeys.SegmentKey> deadSegments =
                segments.stream().filter(segment -> !liveness.isLive(segment)).toList();
        if (!deadSegments.isEmpty()) {
            places.index().deleteSegments(deadSegments);
        }
        if (rewriteForAWhile() || rollIfMostlyDead(end, liveness)) {
            return true;
        }
        reserve.resize(
                survey.files().values().stream().mapToLong(FileUsage::length).sum());
        return false;
    }

    /** Makes a new survey, whose frames are durable afterwards, and deletes the files without live bytes. */
    private void deleteDeadFiles(List<Integer> beingRewritten) throws IOException {
        long generation = places.index().generation();
        Map<Integer, Long> lengths = places.index().read(IndexDatabase::files); // before the logs are asked, too
        long began = nanos.getAsLong();
        Liveness liveness = new Liveness(shared.betweenFrames(() -> Liveness.Owner.of(logs)));
        survey = new Survey(generation, liveness, usage(lengths, liveness));
        stuck.removeIf(file -> !file.equals(survey.files().get(file.file())));
        surveyedAt = nanos.getAsLong();
        surveyTime = Duration.ofNanos(surveyedAt - began);

        shared.sync();
        List<Integer> dead = survey.files().values().stream()
                .filter(file -> file.liveBytes() == 0 && !beingRewritten.contains(file.file()))
                .map(FileUsage::file)
                .toList();
        if (!dead.isEmpty()) {
            reserve.makeRoom(0);
            var _ = retire(generation, dead, List::of);
        }
    }

    private long nanosOfRewriting() {
        return Math.max(REWRITE_TIME.toNanos(), SURVEYS_OF_REWRITING * surveyTime.toNanos());
    }

    /** A slow rewrite must not hold up the files that need no rewrite. */
    private boolean deleteDeadFilesIfDue(List<Integer> beingRewritten) throws IOException {
        boolean isDue = nanos.getAsLong() - surveyedAt > nanosOfRewriting();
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
            if (!rewrite(chosen, survey) || nanos.getAsLong() - end > 0) {
                break;
            }
        }
        return tried;
    }

    private List<FileUsage> choose() throws IOException {
        List<FileUsage> files = List.copyOf(survey.files().values());
        long available = reserve.availableBytes();
        List<FileUsage> chosen = policy.choose(files, file -> !stuck.contains(file), available, clock.instant());
        List<FileUsage> tooLarge = chosen.isEmpty()
                ? policy.choose(files, file -> !stuck.contains(file), Long.MAX_VALUE, clock.instant())
                : List.of();
        if (!tooLarge.isEmpty() && !lacksRoom) {
            LOG.log(
                    Level.WARNING,
                    "the space of deleted records cannot be freed: the live records of {0} take {1} bytes, and the disk has room for {2}. Free that much on the disk",
                    places.files().folder().file(tooLarge.getFirst().file()),
                    tooLarge.getFirst().liveBytes(),
                    available);
        }
        lacksRoom = !tooLarge.isEmpty();
        return chosen;
    }

    /** How long the last pass took to compare the files with the logs. */
    Duration surveyTime() {
        return surveyTime;
    }

    /** Whether a file will be rewritten if nothing changes for a while. */
    boolean awaitsSettledFiles() {
        return survey.files().values().stream()
                .anyMatch(file -> RewritePolicy.isMostlyDead(file) && !stuck.contains(file));
    }

    private Map<Integer, FileUsage> usage(Map<Integer, Long> lengths, Liveness liveness) {
        Map<Integer, FileUsage> now = new TreeMap<>();
        lengths.forEach((file, length) -> places.index()
                .read(database -> database.summary(file))
                .ifPresent(chunks -> {
                    long live = liveness.liveBytes(file, chunks);
                    FileUsage before = survey.files().get(file);
                    now.put(
                            file,
                            before != null && before.liveBytes() == live
                                    ? before
                                    : new FileUsage(file, length, live, clock.instant()));
                }));
        return now;
    }

    /** False when the index was replaced since the survey. */
    private boolean rewrite(List<FileUsage> chosen, Survey chosenBy) throws IOException, InterruptedException {
        long live = chosen.stream().mapToLong(FileUsage::liveBytes).sum();
        reserve.makeRoom(live + live / 4); // other writes go on beside the rewrite
        try (MovedFile target = new MovedFile(places.files(), rewriter.salt())) {
            List<Integer> files = chosen.stream().map(FileUsage::file).toList();
            Set<Integer> emptied = rewriter.copy(files, chosenBy.liveness(), target, () -> deleteDeadFilesIfDue(files));
            chosen.stream().filter(file -> !emptied.contains(file.file())).forEach(stuck::add);
            shared.sync(); // the moved snapshots, and newer snapshots that have made a move needless
            return emptied.isEmpty() || retire(chosenBy.generation(), emptied, () -> counted(target.publish()));
        }
    }

    private List<IndexedFile> counted(List<IndexedFile> moved) {
        moved.forEach(file -> survey.files()
                .put(file.file(), new FileUsage(file.file(), file.length(), file.length(), clock.instant())));
        return moved;
    }

    private boolean retire(long generation, Collection<Integer> files, Supplier<List<IndexedFile>> publish)
            throws IOException {
        boolean retired = places.index()
                .replace(generation, files, publish, () -> places.recent().forgetBefore(Collections.max(files) + 1));
        files.forEach(survey.files()::remove);
        places.files().deleteRetired();
        return retired;
    }

    private boolean rollIfMostlyDead(long end, Liveness liveness) {
        int file = Place.file(end);
        List<ChunkSummary> chunks =
                places.recent().ofFile(file).stream().map(ChunkSummary::of).toList();
        boolean rolls = policy.rolls(
                new FileUsage(file, Place.position(end), liveness.liveBytes(file, chunks), clock.instant()));
        if (rolls && Place.file(shared.end()) == file) {
            writer.roll();
        }
        return rolls;
    }
}
