package io.gokafka.broker.compaction;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.EntryRun;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Compacts one log in rounds. A round reads as much uncompacted data as it has memory to index, rewrites the segments up to that point that
 * lose records, and stores its progress. It can be interrupted anywhere: whatever it has rewritten is valid, and the next round starts from
 * the last stored progress.
 *
 * <p>The result does not depend on the number of rounds, because a record is only removed if its key has a later record or it has expired,
 * and neither can be undone. See {@code docs/development/compaction-internals.md}.
 *
 * <p>Threading: not thread-safe.
 */
public final class LogCleaner {
    private static final int READ_BYTES = 1 << 20;

    /** Matches the number of producers that {@code ProducerBudget} admits to a partition. */
    private static final int MAX_PRODUCERS =
            Math.clamp(Runtime.getRuntime().maxMemory() / 4_000, 10_000, Integer.MAX_VALUE);

    private final PartitionLog log;
    private final KeyHash hash;
    private final Limits limits;
    private final BooleanSupplier stopped;

    /**
     * The resource limits of a cleaner.
     *
     * @param keyBytes the memory for the keys of one round
     * @param segmentBytes segments are merged if their combined size does not exceed this
     * @param disk tests whether the disk has room for the given number of additional bytes
     * @param rate the rate limit for reads and writes
     */
    public record Limits(long keyBytes, long segmentBytes, LongPredicate disk, CompactionRate rate) {}

    /** Thrown to abandon the current round. */
    private static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Stopped() {
            super("compaction was stopped", null, false, false);
        }
    }

    /** Creates a cleaner for a log. When told to stop, it does so promptly and without losing anything. */
    public LogCleaner(PartitionLog log, Limits limits, BooleanSupplier stopped) {
        this(log, KeyHash.md5(), limits, stopped);
    }

    LogCleaner(PartitionLog log, KeyHash hash, Limits limits, BooleanSupplier stopped) {
        this.log = log;
        this.hash = hash;
        this.limits = limits;
        this.stopped = stopped;
    }

    /**
     * Compacts the log up to a mark, or as far as one round gets.
     *
     * @param mark the mark; everything it covers is in the log below {@code toIndex}
     * @param toIndex the last entry that may be touched, at an entry boundary. It must be committed, durable, covered by the snapshot, and
     *     outside the active segment
     * @param aborted all aborted transactions that may have records in the uncompacted part
     * @return whether another round is needed; false also if the cleaner was stopped, or the disk has no space for the next step
     * @throws CorruptLogException if an entry is corrupt
     * @throws io.gokafka.api.storage.StorageException if reading or writing fails; the log is then unchanged or partly compacted
     */
    public boolean round(CompactionMark mark, long toIndex, AbortedTransactions aborted) {
        try {
            Round round = new Round(mark, toIndex, aborted);
            round.scan();
            round.rewrite();
            return log.compactedIndex() < toIndex;
        } catch (Stopped | OffsetOutOfRangeException stoppedOrBeginsLater) {
            return false;
        }
    }

    /**
     * Whether the disk has space for the largest step of a round. Checked up front, because a round reads a lot before it writes anything.
     *
     * @param toIndex as for {@link #round}
     */
    public boolean hasSpace(long toIndex) {
        return groups(toIndex).stream().mapToLong(SegmentGroups.Group::bytes).max().stream()
                .allMatch(limits.disk());
    }

    private List<SegmentGroups.Group> groups(long toIndex) {
        return SegmentGroups.of(log.segments(), toIndex, limits.segmentBytes());
    }

    private void checkStopped() {
        if (stopped.getAsBoolean()) {
            throw new Stopped();
        }
    }

    private EntryRun read(long fromIndex, long toIndex) {
        EntryRun run = EntryRun.read(log, fromIndex, toIndex, READ_BYTES);
        limits.rate().take(run.bytes().remaining(), stopped);
        return run;
    }

    private static void verify(RecordBatch batch) {
        if (!batch.crcMatches()) {
            throw new CorruptLogException("entry with " + batch + " is corrupt: checksum mismatch");
        }
    }

    /** Whether the rules remove anything from a range of entries. Stops reading at the first such entry. */
    private boolean changesAny(CompactionRules rules, long fromIndex, long toIndex) {
        for (long index = fromIndex; index <= toIndex; ) {
            EntryRun run = read(index, toIndex);
            if (run.isEmpty()) {
                throw new Stopped(); // the log was truncated in the meantime
            }
            for (RecordBatch batch : run.batches()) {
                checkStopped();
                verify(batch);
                if (batch.takesOffsets() && !batch.isHole() && rules.keep(batch).orElse(null) != batch) {
                    return true;
                }
            }
            index = run.nextIndex();
        }
        return false;
    }

    /** The state of one round. */
    private final class Round {
        private final CompactionMark mark;
        private final LatestOffsets latest;
        private final LastBatches producers;
        private final long firstDirty;
        private final long toIndex;
        private final AbortedTransactions aborted;
        /** Where the round ends. */
        private long lastIndex;

        private long endOffset;

        Round(CompactionMark mark, long toIndex, AbortedTransactions aborted) {
            this.mark = mark;
            this.toIndex = toIndex;
            this.aborted = aborted;
            this.firstDirty = log.compactedIndex() + 1;
            this.producers = new LastBatches(mark.producersFrom(), MAX_PRODUCERS);
            long dirtyOffset = log.entryAtIndex(firstDirty)
                    .map(entry -> entry.baseOffset())
                    .orElse(log.bounds().startOffset());
            this.latest = LatestOffsets.of(hash, limits.keyBytes(), Math.max(0, mark.upTo() - dirtyOffset));
        }

        /** Collects keys from the uncompacted part, and the remembered producers from that part and the one before it. */
        void scan() {
            long firstProducer =
                    log.entryAtOffset(mark.producersFrom()).map(e -> e.index()).orElse(0L);
            lastIndex = Math.max(log.bounds().firstIndex(), Math.min(firstProducer, firstDirty)) - 1;
            boolean hasRoom = true;
            while (hasRoom && lastIndex < toIndex) {
                EntryRun run = read(lastIndex + 1, toIndex);
                lastIndex = run.firstIndex() - 1;
                for (RecordBatch batch : run.batches()) {
                    checkStopped();
                    hasRoom = scan(batch, lastIndex + batch.entries() >= firstDirty);
                    if (!hasRoom) {
                        break;
                    }
                    lastIndex += batch.entries();
                    endOffset = batch.nextOffset();
                }
            }
        }

        /** Returns false if there is no room for the batch's keys, in which case the round ends before this batch. */
        private boolean scan(RecordBatch batch, boolean dirty) {
            verify(batch);
            if (dirty && hasKeys(batch) && !noteKeys(batch)) {
                return false;
            }
            if (batch.takesOffsets()) {
                producers.note(batch);
            }
            return true;
        }

        /** Aborted records supersede nothing. */
        private boolean hasKeys(RecordBatch batch) {
            return !batch.isControl() && batch.recordCount() > 0 && !aborted.has(batch);
        }

        private boolean noteKeys(RecordBatch batch) {
            boolean isFirst = latest.size() == 0;
            try {
                for (RawRecord record : KeyedRecords.of(batch)) {
                    if (!note(record.offset(), record.key(), isFirst)) {
                        return false;
                    }
                }
            } catch (InvalidBatchException unreadable) {
                return true; // the batch is kept, and supersedes nothing
            }
            return true;
        }

        /** The table grows to fit the first batch of a round, or compaction would never make progress. */
        private boolean note(long offset, @Nullable ByteBuffer key, boolean always) {
            if (key == null || latest.put(key, offset)) {
                return true;
            }
            if (always) {
                latest.grow();
                return note(offset, key, true);
            }
            return false;
        }

        void rewrite() {
            CompactionRules rules = new CompactionRules(mark.within(endOffset), latest, producers, aborted);
            for (SegmentGroups.Group group : groups(lastIndex)) {
                checkStopped();
                rewrite(group, rules);
            }
            log.noteCompacted(lastIndex);
        }

        /** Finds the first segment that changes before writing anything. */
        private void rewrite(SegmentGroups.Group group, CompactionRules rules) {
            List<LogSegment> segments = group.segments();
            List<Runnable> savepoints = new ArrayList<>();
            int unchanged = 0;
            for (LogSegment segment : segments) {
                savepoints.add(rules.savepoint());
                if (changesAny(rules, segment.firstIndex(), group.lastIndexOf(unchanged))) {
                    break;
                }
                unchanged++;
            }
            int first = group.firstToRewrite(unchanged);
            if (first < segments.size()) {
                savepoints.get(first).run();
                rewrite(group, segments.get(first).firstIndex(), rules);
            }
        }

        private void rewrite(SegmentGroups.Group group, long fromIndex, CompactionRules rules) {
            if (!limits.disk().test(group.bytes())) {
                throw new Stopped(); // something else has used the space in the meantime
            }
            try {
                var _ = log.rewrite(fromIndex, group.lastIndex(), batch -> {
                    checkStopped();
                    Optional<RecordBatch> left = rules.keep(batch);
                    limits.rate()
                            .take(
                                    (long) batch.sizeInBytes()
                                            + left.map(RecordBatch::sizeInBytes).orElse(0),
                                    stopped);
                    return left;
                });
            } catch (IllegalArgumentException e) {
                if (groups(lastIndex).contains(group)) {
                    throw e;
                }
                throw new Stopped(); // the log start has moved; a later round will pick that up
            }
        }
    }
}
