package io.gokafka.broker.feature.schedule.index;

import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.common.memory.MemoryBudget;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the records of a schedule topic's partition. Thread-safe; blocks. Fails like {@link PartitionReader}. */
public record ScheduleLog(TopicLog log, MemoryBudget memory) {
    private static final int READ_BYTES = 256 << 10;

    /** Receives the records of one batch, which are only valid during the call. */
    interface BatchVisitor {
        void visit(RecordBatch batch, RawRecords records);
    }

    /** Reads batches from a batch's first offset on, skipping markers and aborted records. Returns the offset to continue from. */
    long scan(long from, Isolation isolation, BatchVisitor visitor) {
        return read(from, READ_BYTES, isolation, visitor);
    }

    /** The content of pending records by offset, in a new map. A record is missing if compaction has replaced it with a newer one. */
    public Map<Long, Record> load(List<PendingRecord> wanted) {
        Deque<PendingRecord> rest = wanted.stream()
                .sorted(Comparator.comparingLong(PendingRecord::offset))
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<Long, Record> found = HashMap.newHashMap(wanted.size());
        Yielder pace = new Yielder();
        while (!rest.isEmpty()) {
            long from = rest.element().offset();
            long next = read(
                    from, adjacentBytes(rest), Isolation.READ_UNCOMMITTED, (_, records) -> pick(records, rest, found));
            skipBelow(Math.max(next, from + 1), rest);
            pace.pauseIfDue();
        }
        return found;
    }

    /** A read returns at least one batch. Further ones are only worth reading while their records are wanted. */
    private static int adjacentBytes(Deque<PendingRecord> rest) {
        long offset = rest.element().offset();
        int bytes = 0;
        for (PendingRecord record : rest) {
            if (record.offset() != offset++ || bytes >= READ_BYTES) {
                break;
            }
            bytes += record.bytes();
        }
        return Math.min(bytes, READ_BYTES);
    }

    private static void pick(RawRecords records, Deque<PendingRecord> rest, Map<Long, Record> found) {
        for (RawRecord record : records) {
            skipBelow(record.offset(), rest);
            if (rest.isEmpty()) {
                return;
            }
            if (rest.element().offset() == record.offset()) {
                found.put(record.offset(), record.decode());
            }
        }
    }

    private static void skipBelow(long offset, Deque<PendingRecord> rest) {
        while (!rest.isEmpty() && rest.element().offset() < offset) {
            rest.remove();
        }
    }

    private long read(long from, int maxBytes, Isolation isolation, BatchVisitor visitor) {
        try (StoredBatches stored = log.reader().find(from, maxBytes, isolation);
                LoadedBatches loaded = stored.load(memory)) {
            AbortedBatches aborted = new AbortedBatches(stored.aborted());
            long next = from;
            for (RecordBatch batch : loaded.batches()) {
                if (!aborted.contains(batch) && !batch.isControl() && batch.recordCount() > 0) {
                    var _ = Decompression.withRecords(batch, records -> {
                        visitor.visit(batch, records);
                        return true;
                    });
                }
                next = Math.max(next, batch.nextOffset());
            }
            return next;
        }
    }
}
