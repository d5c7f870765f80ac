package io.gokafka.tck.source;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** One partition of an {@link InMemorySource}, which guards it with its lock. */
final class InMemoryLog {
    /** By last offset. */
    private final TreeMap<Long, RecordBatch> batches = new TreeMap<>();

    private final TreeMap<Integer, Long> epochStarts = new TreeMap<>(Map.of(0, 0L));
    private final Map<Long, Long> openTransactions = new HashMap<>();
    private long start;
    private long end;

    long append(RecordBatch batch) {
        RecordBatch own = copy(batch);
        own.assign(end, epochStarts.lastKey());
        batches.put(own.lastOffset(), own);
        end = own.nextOffset();
        track(own);
        return own.baseOffset();
    }

    private void track(RecordBatch batch) {
        if (!batch.isControl() && batch.isTransactional()) {
            openTransactions.putIfAbsent(batch.producerId(), batch.baseOffset());
        } else if (batch.isControl() && batch.recordCount() > 0) {
            TransactionMarker.of(batch).ifPresent(marker -> openTransactions.remove(batch.producerId()));
        }
    }

    void skip(long offsets) {
        end += offsets;
    }

    void remove(Predicate<RecordBatch> which) {
        batches.values().removeIf(which);
    }

    void deleteBefore(long offset) {
        start = Math.max(start, Math.min(offset, end));
        batches.headMap(start).clear();
    }

    void elect() {
        epochStarts.put(epochStarts.lastKey() + 1, end);
    }

    void loseFrom(long offset) {
        int next = epochStarts.lastKey() + 1;
        Map.Entry<Long, RecordBatch> first = batches.ceilingEntry(offset);
        end = Math.min(offset, first == null ? end : first.getValue().baseOffset());
        start = Math.min(start, end);
        batches.tailMap(offset).clear();
        epochStarts.values().removeIf(from -> from >= end);
        epochStarts.put(next, end);
        openTransactions.clear();
        batches.values().forEach(this::track);
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    long stableEnd() {
        return Math.max(start, openTransactions.values().stream().reduce(end, Math::min));
    }

    long size() {
        return batches.values().stream().mapToLong(RecordBatch::sizeInBytes).sum();
    }

    List<RecordBatch> all() {
        return batches.values().stream().map(InMemoryLog::copy).toList();
    }

    SourceLogs.EpochEnd endOf(int epoch) {
        Map.Entry<Integer, Long> next = epochStarts.higherEntry(epoch);
        if (next == null) {
            return epoch == epochStarts.lastKey()
                    ? new SourceLogs.EpochEnd(epoch, end)
                    : new SourceLogs.EpochEnd(SourceLogs.NO_EPOCH, -1);
        }
        Integer known = epochStarts.floorKey(epoch);
        return new SourceLogs.EpochEnd(known == null ? epoch : known, next.getValue());
    }

    /** Returns batches while {@code room} is above 0, so the last one may exceed it. */
    Fetched read(SourceReader.Position position, long room) {
        if (position.offset() < start) {
            return new Fetched.BeforeStart(start);
        }
        if (position.lastEpoch() != SourceLogs.NO_EPOCH) {
            SourceLogs.EpochEnd known = endOf(position.lastEpoch());
            if (known.epoch() != position.lastEpoch() || known.endOffset() < position.offset()) {
                return new Fetched.Diverged(Math.clamp(known.endOffset(), 0, position.offset()));
            }
        }
        if (position.offset() > end) {
            return new Fetched.Diverged(end);
        }
        List<RecordBatch> found = new ArrayList<>();
        for (RecordBatch batch : batches.tailMap(position.offset()).values()) {
            if (room <= 0) {
                break;
            }
            found.add(copy(batch));
            room -= batch.sizeInBytes();
        }
        return new Fetched.Batches(found, start, stableEnd(), end);
    }

    private static RecordBatch copy(RecordBatch batch) {
        return RecordBatch.at(
                ByteBuffer.allocate(batch.sizeInBytes()).put(batch.buffer()).flip());
    }
}
