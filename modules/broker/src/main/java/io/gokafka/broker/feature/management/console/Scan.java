package io.gokafka.broker.feature.management.console;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.CpuThreads;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One step of reading or searching a topic. It ends after about half a second with a cursor, and the client asks again. So a long search
 * shows progress, stops when its page is closed, and leaves nothing on the broker. Partitions are merged by time, each in its own order.
 */
final class Scan {
    /** How many steps a broker runs at a time. */
    static final int AT_ONCE = 2;

    /** A task may take a second, so searches have threads of their own. */
    private static final CpuThreads THREADS = new CpuThreads("searches", AT_ONCE, 4 * AT_ONCE);

    private static final long STEP_NANOS = Duration.ofMillis(500).toNanos();
    private static final int MOST_FETCH_BYTES = 1 << 20;
    private static final int FIRST_FETCH_BYTES = 32 << 10;
    private static final int MAX_UNPACKED_BYTES = 32 << 20;
    private static final int ANSWER_BYTES = 2 << 20;

    /**
     * What a step has found.
     *
     * @param cursor where to go on
     * @param scanned offsets that this step has passed
     * @param left offsets from the cursor to the present end
     */
    record Result(List<RecordView> records, String cursor, long scanned, long left) {}

    private final Call call;
    private final Predicate<Record> filter;
    private final int limit;
    private final boolean keepsNewest;
    private final Isolation isolation;
    private final SortedMap<Integer, Long> next;
    private final Map<Integer, Long> ends = new HashMap<>();

    Scan(Call call, Predicate<Record> filter, int limit, boolean keepsNewest, SortedMap<Integer, Long> next) {
        this.call = call;
        this.filter = filter;
        this.limit = limit;
        this.keepsNewest = keepsNewest;
        this.next = next;
        isolation = call.fields().flag("committed") ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED;
    }

    Result run() {
        long before = sum();
        List<RecordView> kept = List.of();
        for (int partition : List.copyOf(next.keySet())) {
            kept = keep(merge(kept, new Reader(partition, System.nanoTime() + STEP_NANOS / next.size()).read()));
        }
        return new Result(
                kept,
                next.entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue())
                        .collect(Collectors.joining(",")),
                sum() - before,
                next.entrySet().stream()
                        .mapToLong(each -> Math.max(0, ends.getOrDefault(each.getKey(), 0L) - each.getValue()))
                        .sum());
    }

    private long sum() {
        return next.values().stream().mapToLong(Long::longValue).sum();
    }

    private static List<RecordView> merge(List<RecordView> one, List<RecordView> other) {
        List<RecordView> all = new ArrayList<>();
        for (int i = 0, k = 0; i < one.size() || k < other.size(); ) {
            boolean isFirst = k == other.size()
                    || (i < one.size() && one.get(i).timestamp() <= other.get(k).timestamp());
            all.add(isFirst ? one.get(i++) : other.get(k++));
        }
        return all;
    }

    /** What does not fit into the answer is found again by the next step. */
    private List<RecordView> keep(List<RecordView> all) {
        int count = Math.min(limit, all.size());
        if (keepsNewest) {
            return all.subList(all.size() - count, all.size());
        }
        all.subList(count, all.size()).forEach(later -> next.merge(later.partition(), later.offset(), Math::min));
        return all.subList(0, count);
    }

    /** Reads one partition, at least one record or batch. */
    private final class Reader {
        private final int partition;
        private final long deadline;
        private final List<RecordView> found = new ArrayList<>();
        private long offset;

        Reader(int partition, long deadline) {
            this.partition = partition;
            this.deadline = deadline;
            offset = next.getOrDefault(partition, 0L);
        }

        List<RecordView> read() {
            int bytes = FIRST_FETCH_BYTES;
            while (fetch(bytes) && found.size() < limit && !isLate()) {
                bytes = Math.min(MOST_FETCH_BYTES, 4 * bytes);
            }
            next.put(partition, offset);
            return found;
        }

        /** Plain reading gets more time, so that its pages are full and in order. */
        private boolean isLate() {
            long over = System.nanoTime() - deadline;
            return over > (call.fields().text("search").isPresent() ? 0 : STEP_NANOS);
        }

        /** Whether there is more. */
        private boolean fetch(int bytes) {
            long from = offset;
            Fetch.Partition wanted = new Fetch.Partition(call.name(), partition, offset, bytes, Fetch.ANY_TERM);
            try (Fetch.Result result =
                    call.ask(new Fetch(List.of(wanted), 0, bytes, Duration.ZERO, false, isolation))) {
                Fetch.PartitionResult read = result.partitions().getFirst();
                if (read.failure().isPresent()) {
                    skipDeleted(read.failure().get());
                    return fetch(bytes);
                }
                long end = isolation == Isolation.READ_COMMITTED ? read.lastStableOffset() : read.highWatermark();
                ends.put(partition, end);
                take(read);
                return offset > from && offset < end;
            } catch (InvalidBatchException e) {
                throw new RequestException(
                        ErrorCode.CORRUPT_BATCH,
                        "partition " + partition + " cannot be shown at offset " + offset + ": " + e.getMessage()
                                + "; begin at a later offset");
            }
        }

        /** Retention may have passed the cursor. */
        private void skipDeleted(Failure failure) {
            long start = failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE
                    ? Positions.find(call, new TopicPartition(call.name(), partition), Positions.START)
                    : 0;
            if (start <= offset) {
                throw new RequestException(failure.code(), "partition " + partition + ": " + failure.message());
            }
            offset = start;
        }

        private void take(Fetch.PartitionResult read) {
            ByteBuffer bytes = read.records().toBuffer();
            var _ = THREADS.call(List.of(call.client().session().user()), () -> {
                take(RecordBatches.in(bytes), new AbortedBatches(read.aborted()));
                return offset;
            });
        }

        private void take(RecordBatches batches, AbortedBatches aborted) {
            long until = System.nanoTime() + STEP_NANOS / next.size(); // what was fetched gets time of its own
            for (RecordBatch batch : batches) {
                if (!aborted.contains(batch) && !batch.isControl() && !takeRecords(batch, until)) {
                    return;
                }
                offset = batch.takesOffsets() ? Math.max(offset, batch.nextOffset()) : offset;
            }
        }

        /** Whether all were looked at. */
        private boolean takeRecords(RecordBatch batch, long until) {
            for (RawRecord raw : RawRecords.of(batch, MAX_UNPACKED_BYTES)) {
                if (raw.offset() < offset) {
                    continue;
                }
                Record record = raw.decode();
                offset = record.offset() + 1;
                if (filter.test(record)) {
                    found.add(RecordView.of(partition, record, ANSWER_BYTES / limit));
                }
                if (found.size() == limit || (System.nanoTime() - until > 0 && isLate())) {
                    return false;
                }
            }
            return true;
        }
    }
}
