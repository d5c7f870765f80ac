package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.record.Hole;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.SalvageListener;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Copies one legacy log to a shared log, or compares the two. Whatever is readable of a corrupt log is copied, with holes in place of the
 * lost offsets, so that {@code storage dump} shows the remaining records at their offsets.
 *
 * <p>Single use, and not thread-safe.
 */
final class LogTransfer {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long SYNC_BYTES = 64L << 20;

    /** The copy gets the source's segments, which follow the topic's settings. */
    static final LogConfig SAME_SEGMENT = new LogConfig(Long.MAX_VALUE, Duration.ofMillis(Long.MAX_VALUE));

    private static final LogConfig NEW_SEGMENT = new LogConfig(1, SAME_SEGMENT.segmentAge());

    /** Receives the batches that the copy must have, with their indexes in the copy. */
    private interface Sink {
        void accept(long index, RecordBatch batch, boolean startsSegment);
    }

    private final LegacyLog source;
    private final ReplicaStore target;
    private final PartitionLog log;
    private final LongConsumer progress;
    private final List<ByteBuffer> pending = new ArrayList<>();
    private final List<String> damage = new ArrayList<>(1);
    private int pendingBytes;
    private long unsyncedBytes;
    private Iterator<RecordBatch> copied = Collections.emptyIterator();

    /** @param progress receives additional bytes that were copied or compared */
    LogTransfer(LegacyLog source, ReplicaStore target, LongConsumer progress) {
        this.source = source;
        this.target = target;
        this.log = target.log();
        this.progress = progress;
    }

    /** Copies what the target does not have yet. Durable on return. */
    void copy() {
        if (log.bounds().isEmpty()) {
            log.reset(source.firstIndex(), source.startOffset(), source.previousTerm());
        }
        long resumeAt = log.bounds().lastIndex() + 1;
        if (readable(source::bounds)
                .filter(bounds -> bounds.lastIndex() < resumeAt)
                .isEmpty()) {
            var _ = scan((index, batch, startsSegment) -> {
                if (index >= resumeAt) {
                    append(batch, startsSegment);
                }
            });
            flush();
            log.sync();
        }
        if (target.snapshots().load().isEmpty()) {
            snapshot().ifPresent(target.snapshots()::store);
        }
        if (!vote().equals(target.votes().load())) {
            target.votes().store(vote());
        }
    }

    private void append(RecordBatch batch, boolean startsSegment) {
        if (startsSegment) {
            flush();
            log.reconfigure(NEW_SEGMENT);
        }
        pending.add(batch.buffer());
        pendingBytes += batch.sizeInBytes();
        if (startsSegment || pendingBytes >= CHUNK_BYTES) {
            flush();
            log.reconfigure(SAME_SEGMENT);
        }
    }

    private void flush() {
        if (pending.isEmpty()) {
            return;
        }
        log.append(log.bounds().lastIndex() + 1, pending);
        unsyncedBytes += pendingBytes;
        if (unsyncedBytes >= SYNC_BYTES) {
            log.sync();
            unsyncedBytes = 0;
        }
        progress.accept(pendingBytes);
        pending.clear();
        pendingBytes = 0;
    }

    /**
     * Compares every byte, and returns the first corruption found in the source.
     *
     * @throws CorruptLogException if the copy differs
     */
    Optional<String> compare() {
        LogBounds bounds = log.bounds();
        expect("start", source.firstIndex(), bounds.firstIndex());
        expect("start offset", source.startOffset(), bounds.startOffset());
        expect("previous term", source.previousTerm(), log.termAt(bounds.firstIndex() - 1));
        long end = scan((index, batch, _) -> expect("entry " + index, Optional.of(batch.buffer()), read(index)));
        expect("end", end, bounds.lastIndex() + 1);
        expect("vote", vote(), target.votes().load());
        expect("snapshot", snapshot(), target.snapshots().load());
        return damage.stream().findFirst();
    }

    private Optional<ByteBuffer> read(long index) {
        if (!copied.hasNext()) {
            try (LogSlice slice = log.readEntries(index, Long.MAX_VALUE, CHUNK_BYTES)) {
                copied = RecordBatches.in(slice.toBuffer()).iterator();
                progress.accept(slice.size());
            }
        }
        try {
            return copied.hasNext() ? Optional.of(copied.next().buffer()) : Optional.empty();
        } catch (InvalidBatchException _) {
            return Optional.empty();
        }
    }

    private static void expect(String what, Object original, Object copy) {
        if (!original.equals(copy)) {
            throw new CorruptLogException("the copy differs from the original in its " + what);
        }
    }

    /** Returns the index after the copy's last entry. */
    private long scan(Sink sink) {
        var entries = new SalvageListener() {
            private long index = source.firstIndex();
            private long offset = source.startOffset();

            @Override
            public boolean entry(OptionalLong storedIndex, RecordBatch batch) {
                long stored = storedIndex.orElseThrow();
                while (offset < batch.baseOffset()) {
                    long offsets = Math.min(batch.baseOffset() - offset, Hole.MAX);
                    pass(Hole.of(Math.clamp(stored - index, 1, Hole.MAX), offset, offsets, batch.leaderEpoch()), false);
                }
                pass(batch, source.startsSegment(stored));
                return true;
            }

            private void pass(RecordBatch batch, boolean startsSegment) {
                sink.accept(index, batch, startsSegment);
                index += batch.entries();
                offset = batch.nextOffset();
            }

            @Override
            public void gap(String why) {
                noteDamage(why);
            }
        };
        source.scan(entries);
        return entries.index;
    }

    private Vote vote() {
        return readable(source::vote).orElse(Vote.NONE);
    }

    private Optional<Snapshot> snapshot() {
        return readable(source::snapshot).orElse(Optional.empty());
    }

    private <T> Optional<T> readable(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (CorruptLogException e) {
            noteDamage(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void noteDamage(String why) {
        if (damage.isEmpty()) {
            damage.add(why);
        }
    }
}
