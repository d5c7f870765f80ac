package io.gokafka.broker.partition.state;

import static io.gokafka.broker.fake.TestBatches.TIME;

import io.gokafka.api.LogId;
import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.compaction.CompactionRate;
import io.gokafka.broker.compaction.LogCleaner;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.partition.read.SliceHeaders;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.tck.storage.Batches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** A log that is compacted, and the state that is made of it; all that it has is committed. */
public final class CompactedReplica {
    static final int SEGMENT_BYTES = 600;
    private static final long FEW_KEYS = 150;
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochMilli(TIME));

    private final int segmentBytes;
    private final long keyBytes;
    private final PartitionLog log;
    private PartitionState state = new PartitionState(CLOCK);
    private byte[] image = new byte[0];
    private long imageIndex;

    /** One with small segments, and memory for few keys. */
    CompactedReplica() {
        this(SEGMENT_BYTES, FEW_KEYS);
    }

    public CompactedReplica(int segmentBytes, long keyBytes) {
        this.segmentBytes = segmentBytes;
        this.keyBytes = keyBytes;
        this.log = new MemoryDisk()
                .open()
                .open(new LogId("log"), new LogConfig(segmentBytes, Duration.ofDays(10000)))
                .log();
    }

    /** An empty one that was sent another's snapshot. */
    static CompactedReplica withStateOf(CompactedReplica other) {
        CompactedReplica replica = new CompactedReplica();
        replica.image = other.image;
        replica.imageIndex = other.imageIndex;
        replica.state.restore(other.image);
        return replica;
    }

    public PartitionLog log() {
        return log;
    }

    PartitionState state() {
        return state;
    }

    public CompactionMark mark() {
        return state.compaction().mark();
    }

    public long end() {
        return log.bounds().endOffset();
    }

    long stableOffset() {
        return Math.min(end(), state.transactions().firstOpenOffset());
    }

    /** The offsets at which segments end that nothing is added to any more. */
    public List<Long> sealedEnds() {
        return log.segments().stream()
                .filter(segment -> !segment.active())
                .map(LogSegment::nextOffset)
                .toList();
    }

    /** Returns the offset of its first record. */
    public long append(RecordBatch batch) {
        ByteBuffer copy =
                ByteBuffer.allocate(batch.sizeInBytes()).put(batch.buffer()).flip();
        RecordBatch.at(copy).assign(0, 1);
        log.append(log.bounds().lastIndex() + 1, List.of(copy));
        RecordBatch appended = RecordBatch.at(copy);
        if (log.bounds().lastIndex() > imageIndex) {
            apply(appended);
            if (CompactionMark.of(appended).isPresent()) {
                save();
            }
        }
        return appended.baseOffset();
    }

    private void apply(RecordBatch batch) {
        state.apply(batch);
        CompactionMark.of(batch).ifPresent(mark -> state.transactions().endedBelow(mark.upTo(), state.producers()));
    }

    private void save() {
        image = state.image();
        imageIndex = log.bounds().lastIndex();
    }

    /** Takes the next entries of another, which may be holes by now. */
    void feed(CompactedReplica from, int entries) {
        long next = log.bounds().lastIndex() + 1;
        long last = Math.min(from.log.bounds().lastIndex(), next + entries - 1);
        if (next > last) {
            return;
        }
        EntryRun run = EntryRun.read(from.log, next, last, Integer.MAX_VALUE);
        long known = next - run.firstIndex();
        for (RecordBatch batch : run.batches()) {
            append(known == 0 ? batch : rest(batch, known));
            known = 0;
        }
    }

    private RecordBatch rest(RecordBatch hole, long known) {
        return Hole.of(hole.entries() - known, end(), hole.nextOffset() - end(), hole.leaderEpoch());
    }

    /** Starts with the last snapshot, and the log behind it. */
    void restart() {
        state = new PartitionState(CLOCK);
        state.restore(image);
        long last = log.bounds().lastIndex();
        if (last > imageIndex) {
            EntryRun.read(log, imageIndex + 1, last, Integer.MAX_VALUE)
                    .batches()
                    .forEach(this::apply);
        }
    }

    /** The last entry that may be compacted. */
    long target() {
        long below = log.entryAtOffset(mark().upTo())
                        .map(EntryPosition::index)
                        .orElse(log.bounds().lastIndex() + 1)
                - 1;
        long last = Math.min(below, log.segments().getLast().firstIndex() - 1);
        return log.entryAtIndex(last)
                .map(entry -> entry.lastIndex() == last ? last : entry.index() - 1)
                .orElse(0L);
    }

    private long compactedTo() {
        return log.entryAtIndex(log.compactedIndex())
                .map(EntryPosition::nextOffset)
                .orElse(0L);
    }

    /** Does some rounds of what is to be compacted, each of which may be stopped anywhere. */
    public void compact(int rounds, Random random) {
        for (int i = 0; i < rounds && target() > log.compactedIndex(); i++) {
            if (target() > imageIndex) {
                save();
            }
            log.sync();
            AtomicInteger steps = new AtomicInteger(rounds == Integer.MAX_VALUE ? rounds : 1 + random.nextInt(300));
            LogCleaner cleaner = new LogCleaner(
                    log,
                    new LogCleaner.Limits(
                            keyBytes,
                            segmentBytes + random.nextInt(segmentBytes),
                            bytes -> true,
                            CompactionRate.unlimited()),
                    () -> steps.decrementAndGet() < 0);
            cleaner.round(mark(), target(), state.transactions().toCompact(compactedTo(), mark()));
        }
    }

    /** Reads as Java's consumer does: text {@code key=value} or {@code key} by offset. */
    Map<Long, String> readCommitted(long from, int maxBytes) {
        Map<Long, String> read = new LinkedHashMap<>();
        long limit = stableOffset();
        long at = from;
        while (at < limit) {
            List<RecordBatch> batches = Batches.in(log.read(at, limit, maxBytes));
            PriorityQueue<TransactionTable.Aborted> aborted =
                    new PriorityQueue<>(Comparator.comparingLong(TransactionTable.Aborted::firstOffset));
            aborted.addAll(state.transactions().aborted(new SliceHeaders(log.read(at, limit, maxBytes))));
            Set<Long> skipped = new HashSet<>();
            for (RecordBatch batch : batches) {
                while (!aborted.isEmpty() && aborted.peek().firstOffset() <= batch.lastOffset()) {
                    skipped.add(aborted.remove().producerId());
                }
                if (batch.isControl()) {
                    if (ControlBatch.of(batch).type() == ControlBatch.Type.ABORT) {
                        skipped.remove(batch.producerId());
                    }
                } else if (!batch.isTransactional() || !skipped.contains(batch.producerId())) {
                    batch.records().stream()
                            .filter(record -> record.offset() >= from)
                            .forEach(record -> read.put(
                                    record.offset(),
                                    record.keyText() + (record.valueText() == null ? "" : "=" + record.valueText())));
                }
            }
            at = batches.getLast().nextOffset();
        }
        return read;
    }

    /** All that is left, with its bytes. */
    List<String> content() {
        List<String> content = new ArrayList<>();
        long last = log.bounds().lastIndex();
        for (RecordBatch batch : EntryRun.read(log, 1, last, Integer.MAX_VALUE).batches()) {
            if (!batch.isHole()) {
                content.add(batch + " crc " + batch.crc());
            }
        }
        return content;
    }
}
