package io.gokafka.storage.rocksdb.shared;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the live and deleted bytes of each complete file. A large broker has too many chunks to read in every pass, so each file is
 * counted once, and chunks that die later are subtracted.
 *
 * <p>Subtraction alone never causes a deletion: a file whose count reaches 0 is recounted first. A crash or the {@link Gatherer} can leave
 * a second copy of a chunk, which subtraction misses, so all files are recounted periodically if anything has died.
 *
 * <p>Not thread-safe.
 */
final class FileCounts {
    private static final int CHUNKS_PER_LOOKUP = 64;

    /** Looking up one chunk costs about as much as counting this many. */
    private static final int LOOK_UP_COST = 32;

    private static final int MIN_LOOK_UPS = 1024;

    record Count(long length, int chunks, EntryBytes bytes, Scatter scatter) {}

    private final OffsetIndex index;
    private final Supplier<Liveness> askLogs;
    private final LongSupplier steadyMillis;
    private final Duration recountInterval;
    private final Map<Integer, Count> counts = new HashMap<>();
    private final Set<IndexKeys.SegmentKey> deadSegments = new HashSet<>();

    /** The liveness that the counts reflect; null before the first update and after a failed one. */
    private @Nullable Liveness basis;

    private long generation;
    private long recountedAt;
    private boolean hasSubtracted;
    private long chunksRead;

    FileCounts(OffsetIndex index, Supplier<Liveness> askLogs, LongSupplier steadyMillis, Duration recountInterval) {
        this.index = index;
        this.askLogs = askLogs;
        this.steadyMillis = steadyMillis;
        this.recountInterval = recountInterval;
    }

    /** Brings the counts up to date and returns the liveness that they reflect. */
    Liveness update() throws InterruptedIOException {
        long present = index.generation();
        Liveness before = generation == present ? basis : null;
        basis = null;
        generation = present;
        // List files and segments before capturing the logs' state, or a new segment would look dead.
        Map<Integer, Long> lengths = index.read(IndexDatabase::files);
        Set<IndexKeys.SegmentKey> suspects =
                new HashSet<>(before == null ? index.read(IndexDatabase::segments) : List.of());
        Liveness now = askLogs.get();
        if (before != null && !now.hasSameDamagedLogs(before)) {
            return update();
        }

        counts.keySet().retainAll(lengths.keySet());
        List<Liveness.Loss> losses = before == null ? List.of() : now.lossesSince(before);
        losses.forEach(loss -> suspects.add(loss.segment()));
        hasSubtracted |= !losses.isEmpty();
        Set<Integer> emptied = new HashSet<>();
        boolean recountsAll = before == null || isRecountDue() || !subtract(losses, before, now, emptied);
        for (Map.Entry<Integer, Long> file : lengths.entrySet()) {
            if (recountsAll || !counts.containsKey(file.getKey()) || emptied.contains(file.getKey())) {
                count(file.getKey(), file.getValue(), now, before == null ? _ -> {} : suspects::add);
            }
        }
        if (recountsAll) {
            recountedAt = steadyMillis.getAsLong();
            hasSubtracted = false;
        }
        suspects.stream().filter(segment -> !now.isLive(segment)).forEach(deadSegments::add);
        basis = now;
        return now;
    }

    private boolean isRecountDue() {
        return hasSubtracted && steadyMillis.getAsLong() - recountedAt >= recountInterval.toMillis();
    }

    /** @param suspects receives the segments of a new file's dead chunks, because they may have died before being indexed */
    private void count(int file, long length, Liveness liveness, Consumer<IndexKeys.SegmentKey> suspects)
            throws InterruptedIOException {
        checkInterrupt();
        boolean isNew = counts.remove(file) == null;
        FileChunks.read(index, file).ifPresent(found -> {
            List<ChunkSummary> chunks = found.own();
            chunksRead += chunks.size();
            counts.put(file, new Count(length, chunks.size(), found.bytes(liveness), found.scatter(file, length)));
            if (isNew) {
                chunks.stream()
                        .filter(chunk -> !liveness.isLive(chunk))
                        .forEach(chunk -> suspects.accept(new IndexKeys.SegmentKey(chunk.log(), chunk.segment())));
            }
        });
    }

    /** Gives up, and returns false, when so much has died that counting all files is cheaper. */
    private boolean subtract(List<Liveness.Loss> losses, Liveness before, Liveness now, Set<Integer> emptied)
            throws InterruptedIOException {
        long limit = chunksRead
                + MIN_LOOK_UPS
                + counts.values().stream().mapToLong(Count::chunks).sum() / LOOK_UP_COST;
        for (Liveness.Loss loss : losses) {
            long next = nextLost(loss, loss.before().firstIndex());
            while (next < loss.before().nextIndex()) {
                checkInterrupt();
                if (chunksRead > limit) {
                    return false;
                }
                List<Chunk> chunks = chunksFrom(loss.segment(), next);
                chunks.forEach(chunk -> subtract(chunk, before, now, emptied));
                next = chunks.size() < CHUNKS_PER_LOOKUP
                        ? Long.MAX_VALUE
                        : nextLost(loss, chunks.getLast().end().index());
            }
        }
        return true;
    }

    /** Skips the entries that are still live. */
    private static long nextLost(Liveness.Loss loss, long from) {
        return from < loss.after().firstIndex()
                ? from
                : Math.max(from, loss.after().nextIndex());
    }

    private List<Chunk> chunksFrom(IndexKeys.SegmentKey key, long from) {
        List<Chunk> chunks = index.read(
                database -> database.chunks(key.log(), key.segment(), Chunk.Measure.INDEX, from, CHUNKS_PER_LOOKUP));
        chunksRead += chunks.size();
        return chunks;
    }

    private void subtract(Chunk chunk, Liveness before, Liveness now, Set<Integer> emptied) {
        Count count = counts.get(chunk.file());
        if (count != null) {
            ChunkSummary summary = ChunkSummary.of(chunk);
            EntryBytes bytes =
                    count.bytes().minus(EntryBytes.of(summary, before)).plus(EntryBytes.of(summary, now));
            counts.put(chunk.file(), new Count(count.length(), count.chunks(), bytes, count.scatter()));
            if (bytes.live() <= 0) {
                emptied.add(chunk.file());
            }
        }
    }

    private static void checkInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the storage is closing");
        }
    }

    /** By file, as of the last update. */
    Map<Integer, Count> all() {
        return Collections.unmodifiableMap(counts);
    }

    /** The indexed segments that were found dead since the last call. */
    List<IndexKeys.SegmentKey> takeDeadSegments() {
        List<IndexKeys.SegmentKey> dead = List.copyOf(deadSegments);
        deadSegments.clear();
        return dead;
    }

    Scatter scatter(int file) {
        Count count = counts.get(file);
        return count == null ? Scatter.NONE : count.scatter();
    }

    /** Makes the next update recount these files. */
    void forget(Set<Integer> files) {
        counts.keySet().removeAll(files);
    }

    boolean awaitsRecount() {
        return hasSubtracted;
    }

    /** For tests. */
    long chunksRead() {
        return chunksRead;
    }
}
