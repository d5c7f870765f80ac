package io.gokafka.broker.feature.management.console;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads one partition for one step of a {@link Scan}, advancing by at least one record or batch. The caller's virtual thread fetches
 * records and schemas, and waits while platform threads decompress, decode and search. Single use.
 */
final class PartitionScan {
    /** A task may take a second, so searches have their own threads. */
    private static final CpuThreads THREADS = new CpuThreads("searches", Scan.MAX_CONCURRENT, 4 * Scan.MAX_CONCURRENT);

    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int FIRST_FETCH_BYTES = 32 << 10;
    private static final int RESPONSE_BYTES = 2 << 20;

    private final Call call;
    private final ScanQuery query;
    private final RecordDecoder decoder;
    private final int partition;
    private final List<OffsetGap> gaps;
    private final Duration time;
    private final Deadline deadline;
    private final List<RecordView> found = new ArrayList<>();
    private long offset;
    private long start;
    private long end;
    private int bytes = FIRST_FETCH_BYTES;

    /** How many offsets before the cursor the next backward fetch begins. */
    private long span;

    /** Starts at an offset, and reads for about {@code nanos}. */
    PartitionScan(Call call, ScanQuery query, RecordDecoder decoder, int partition, long offset, long nanos) {
        this.call = call;
        this.query = query;
        this.decoder = decoder;
        this.partition = partition;
        this.gaps = call.offsetGaps(new TopicPartition(call.name(), partition));
        this.offset = offset;
        time = Duration.ofNanos(nanos);
        // Reading without a search gets more time, so that its pages are full and in order.
        deadline = Deadline.in(time.plusNanos(query.search().findsAll() ? Scan.STEP_NANOS : 0));
        span = query.limit();
    }

    /** {@link #found} and {@link #offset} stay consistent even after a {@link RequestException}. */
    void read() {
        try {
            while (true) {
                long before = offset;
                if (!fetch()) {
                    continue;
                }
                boolean hasMore = offset != before && (query.isBackward() ? offset > start : offset < end);
                if (!hasMore || found.size() == query.limit() || deadline.passed()) {
                    return;
                }
                span = Math.min(Integer.MAX_VALUE, bytes < MAX_FETCH_BYTES ? 4 * span : span + span / 4 + 1);
                bytes = Math.min(MAX_FETCH_BYTES, 4 * bytes);
            }
        } catch (InvalidBatchException e) {
            throw new RequestException(
                    ErrorCode.CORRUPT_BATCH,
                    "cannot read partition " + partition + " at offset " + offset + ": " + e.getMessage()
                            + "; start from a different offset");
        }
    }

    List<RecordView> found() {
        return found;
    }

    long offset() {
        return offset;
    }

    /** The offsets from the partition's start to a cursor. */
    long before(long cursor) {
        return OffsetGap.countOutside(gaps, start, cursor);
    }

    /** The offsets from a cursor to the partition's end. */
    long after(long cursor) {
        return OffsetGap.countOutside(gaps, cursor, end);
    }

    /** Returns false if the fetch must be repeated at a later offset or with more bytes. */
    private boolean fetch() {
        long from = query.isBackward() ? Math.max(start, OffsetGap.stepBack(gaps, offset, span)) : offset;
        Fetch.Partition wanted = new Fetch.Partition(call.name(), partition, from, bytes, Fetch.ANY_TERM);
        try (Fetch.Result result =
                call.ask(new Fetch(List.of(wanted), 0, bytes, Duration.ZERO, false, query.isolation()))) {
            Fetch.PartitionResult read = result.partitions().getFirst();
            if (read.failure().isPresent()) {
                skipDeleted(read.failure().get(), from);
                return false;
            }
            start = read.logStartOffset();
            end = query.isolation() == Isolation.READ_COMMITTED ? read.lastStableOffset() : read.highWatermark();
            try (FetchedRecords records = FetchedRecords.of(read, from, offset, query.isBackward())) {
                if (query.isBackward() && records.reached() < Math.min(offset, end)) {
                    narrow(from, records.reached());
                    return records.reached() == from; // the leader withheld the records, so the cursor stays
                }
                take(records);
                return true;
            }
        }
    }

    /** A backward fetch must reach the cursor. Once the size is at its limit, each attempt at least halves the span. */
    private void narrow(long from, long reached) {
        if (bytes < MAX_FETCH_BYTES) {
            bytes = Math.min(MAX_FETCH_BYTES, 4 * bytes);
        } else {
            span = Math.max(
                    1,
                    Math.min(
                            OffsetGap.countOutside(gaps, from, offset) / 2,
                            OffsetGap.countOutside(gaps, reached, offset)));
        }
    }

    /** Retention may have passed the cursor. */
    private void skipDeleted(Failure failure, long from) {
        long first = failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE
                ? call.offset(new TopicPartition(call.name(), partition), Positions.START)
                : 0;
        if (first <= from) {
            throw new RequestException(failure.code(), "partition " + partition + ": " + failure.message());
        }
        start = first;
        offset = query.isBackward() ? offset : first;
    }

    private void take(FetchedRecords records) {
        Deadline until = Deadline.in(time); // the fetched records get their own time
        Optional<Record> waiting = compute(() -> take(records.next(), records, until));
        while (waiting.isPresent()) {
            Record record = waiting.get();
            decoder.load(query.shown().apply(record).orElseThrow(), this::compute);
            waiting = compute(() -> take(record, records, until));
        }
    }

    /** Stops at a record whose schema must be fetched, and returns it. */
    private Optional<Record> take(@Nullable Record first, FetchedRecords records, Deadline until) {
        for (Record record = first; record != null; record = records.next()) {
            Optional<Record> shown = query.shown().apply(record);
            if (shown.isPresent() && !decoder.isLoaded(shown.get())) {
                return Optional.of(record);
            }
            shown.ifPresent(each -> search(each, records.isTransactional()));
            offset = query.isBackward() ? record.offset() : record.offset() + 1;
            if (found.size() == query.limit() || (until.passed() && deadline.passed())) {
                return Optional.empty();
            }
        }
        offset = records.cursorAtEnd();
        return Optional.empty();
    }

    private void search(Record record, boolean isTransactional) {
        RecordDecoder.Content key = decoder.key(record);
        RecordDecoder.Content value = decoder.value(record);
        if (query.search().test(key::text, value::text, record.headers())) {
            RecordView view =
                    RecordView.of(partition, record, key, value, query.search(), RESPONSE_BYTES / query.limit());
            found.add(isTransactional ? view.marked(TransactionMarks.Mark.readWith(query.isolation())) : view);
        }
    }

    private <T> T compute(Supplier<T> work) {
        return THREADS.call(List.of(call.client().session().user()), work);
    }
}
