package io.gokafka.broker.feature.management.console;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.partition.read.LoadedBatches;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines the outcome of the transactions that a response's records belong to. Only a committed fetch lists aborted transactions, so
 * their batches are fetched again. Blocks.
 */
final class TransactionMarks {
    private static final int FETCH_BYTES = 32 << 10;

    /** How a committed read treats a transactional record. */
    enum Mark {
        COMMITTED,
        ABORTED,
        /** The record's transaction, or an earlier transaction of the partition, is open. */
        PENDING,
        /** The partition's leader did not respond. */
        UNKNOWN;

        static Mark readWith(Isolation isolation) {
            return isolation == Isolation.READ_COMMITTED ? COMMITTED : UNKNOWN;
        }
    }

    private final NavigableSet<Long> wanted = new TreeSet<>();
    private final Map<Long, Mark> marks = new HashMap<>();

    private TransactionMarks() {}

    /** The same records, with {@link Mark#UNKNOWN} replaced by their actual marks. */
    static List<RecordView> resolve(Call call, List<RecordView> records) {
        Map<Integer, TransactionMarks> partitions = new HashMap<>();
        records.stream()
                .filter(record -> record.transaction().equals(Optional.of(Mark.UNKNOWN)))
                .forEach(record -> partitions
                        .computeIfAbsent(record.partition(), _ -> new TransactionMarks())
                        .wanted
                        .add(record.offset()));
        partitions.forEach((partition, each) -> each.read(call, partition));
        return records.stream()
                .map(record -> Optional.ofNullable(partitions.get(record.partition()))
                        .map(each -> each.marks.get(record.offset()))
                        .map(record::marked)
                        .orElse(record))
                .toList();
    }

    /** Stops at the first fetch that marks nothing. */
    private void read(Call call, int partition) {
        for (int before = -1; !wanted.isEmpty() && marks.size() > before; ) {
            before = marks.size();
            Fetch.Partition first = new Fetch.Partition(call.name(), partition, wanted.first(), FETCH_BYTES);
            try (Fetch.Result result = call.ask(
                    new Fetch(List.of(first), 0, FETCH_BYTES, Duration.ZERO, false, Isolation.READ_COMMITTED))) {
                take(result.partitions().getFirst());
            } catch (RequestException | InvalidBatchException _) {
                return; // the other records stay marked as unknown
            }
        }
    }

    private void take(Fetch.PartitionResult read) {
        if (read.failure().isPresent()) {
            return;
        }
        AbortedBatches aborted = new AbortedBatches(read.aborted());
        try (LoadedBatches loaded = FetchedRecords.load(read)) {
            for (RecordBatch batch : loaded.batches()) {
                Mark mark = aborted.contains(batch) ? Mark.ABORTED : Mark.COMMITTED;
                if (batch.takesOffsets() && batch.recordCount() > 0) {
                    mark(wanted.subSet(batch.baseOffset(), batch.nextOffset()), mark);
                }
            }
        }
        mark(wanted.tailSet(read.lastStableOffset()), Mark.PENDING);
    }

    private void mark(Set<Long> offsets, Mark mark) {
        offsets.forEach(offset -> marks.put(offset, mark));
        offsets.clear();
    }
}
