package io.gokafka.broker.request;

import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.partition.FetchWait;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.PartitionReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fetches: reads what there is, and waits for more if that is too little. */
final class FetchHandler implements BlockingHandler<Fetch, Fetch.Result> {
    /** No fetch waits longer; the client asks again. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    /** The most that one fetch answers, so that readers cannot fill the memory. */
    private static final int MOST_BYTES = 64 << 20;

    /** An answer that lists so many aborted transactions gets no records of further partitions. */
    private static final int MOST_ABORTED = 10_000;

    private final TopicLookup lookup;
    private final Failures failures;

    FetchHandler(TopicLookup lookup, Failures failures) {
        this.lookup = lookup;
        this.failures = failures;
    }

    @Override
    public Fetch.Result answer(Fetch request, RequestContext context) throws InterruptedException {
        check(request);
        lookup.awaitOpened(request.partitions());
        Duration wait = request.maxWait().compareTo(LONGEST_WAIT) < 0 ? request.maxWait() : LONGEST_WAIT;
        try (FetchWait waiting = FetchWait.start(wait)) {
            boolean all = request.partitions().stream().allMatch(p -> watches(waiting, p, request.isolation()));
            while (true) {
                waiting.mark();
                Fetch.Result result = read(request);
                long missing = all ? missingOrClosed(request, result, waiting) : 0;
                if (missing <= 0 || waiting.isOver()) {
                    return result;
                }
                result.close();
                waiting.await(missing);
            }
        }
    }

    private static void check(Fetch request) {
        boolean negative = request.minBytes() < 0
                || request.maxBytes() < 0
                || request.maxWait().isNegative();
        if (negative || request.partitions().stream().anyMatch(p -> p.maxBytes() < 0)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "byte counts and waiting times of a fetch are 0 or more");
        }
    }

    /** Whether there is something to wait for; if not, reading says why, and that is the answer. */
    private boolean watches(FetchWait waiting, Fetch.Partition wanted, Isolation isolation) {
        try {
            waiting.watch(lookup.partition(wanted.topic(), wanted.partition()), wanted.offset(), isolation);
            return true;
        } catch (RequestException e) {
            return false;
        }
    }

    private Fetch.Result read(Fetch request) {
        List<Fetch.PartitionResult> results =
                new ArrayList<>(request.partitions().size());
        int left = Math.min(request.maxBytes(), MOST_BYTES);
        boolean first = true;
        int aborted = 0;
        for (Fetch.Partition wanted : request.partitions()) {
            // The first batch comes whatever its size, so that a reader always gets on; later partitions wait their
            // turn.
            int allowed = Math.min(wanted.maxBytes(), left);
            Fetch.PartitionResult result = read(request, wanted, first || allowed > 0, allowed);
            if (!first && result.records().size() > left) {
                result.records().close();
                result = withoutRecords(result);
            }
            left -= Math.min(left, result.records().size());
            aborted += result.aborted().size();
            left = aborted < MOST_ABORTED ? left : 0;
            first &= result.records().size() == 0;
            results.add(result);
        }
        return new Fetch.Result(results);
    }

    private Fetch.PartitionResult read(Fetch request, Fetch.Partition wanted, boolean mayRead, int maxBytes) {
        try {
            HostedPartition partition = lookup.partition(wanted.topic(), wanted.partition());
            failures.checkTerm(partition.replica(), wanted.term());
            if (request.anyReplica()) {
                Failures.checkTakesPart(partition.replica());
            } else {
                failures.checkLeads(partition.replica());
            }
            PartitionReader reader = partition.reader();
            long startOffset = reader.logStartOffset();
            LogSlice slice = mayRead ? reader.read(wanted.offset(), maxBytes, request.isolation()) : LogSlice.EMPTY;
            return new Fetch.PartitionResult(
                    wanted.topic(),
                    wanted.partition(),
                    Optional.empty(),
                    reader.highWatermark(),
                    startOffset,
                    slice,
                    reader.end(Isolation.READ_COMMITTED),
                    aborted(reader, request.isolation(), wanted.offset(), slice));
        } catch (RuntimeException e) {
            Failure failure = failures.toRequestException(e).failure();
            return new Fetch.PartitionResult(
                    wanted.topic(), wanted.partition(), Optional.of(failure), -1, -1, LogSlice.EMPTY);
        }
    }

    private static List<AbortedTransaction> aborted(
            PartitionReader reader, Isolation isolation, long offset, LogSlice records) {
        try {
            return isolation == Isolation.READ_COMMITTED ? reader.aborted(offset, records) : List.of();
        } catch (RuntimeException e) {
            records.close();
            throw e;
        }
    }

    private static Fetch.PartitionResult withoutRecords(Fetch.PartitionResult result) {
        return new Fetch.PartitionResult(
                result.topic(),
                result.partition(),
                result.failure(),
                result.highWatermark(),
                result.logStartOffset(),
                LogSlice.EMPTY,
                result.lastStableOffset(),
                List.of());
    }

    private long missingOrClosed(Fetch request, Fetch.Result result, FetchWait waiting) {
        try {
            return missing(request, result, waiting);
        } catch (RuntimeException e) {
            result.close(); // a partition was deleted or found damaged meanwhile
            throw e;
        }
    }

    /**
     * How many bytes the answer lacks; 0 when it can be given. Batches without records, which compaction may have left at the end, do not
     * count: clients that go on from records only would ask for them again without a pause.
     */
    private long missing(Fetch request, Fetch.Result result, FetchWait waiting) {
        long bytes = 0;
        for (int i = 0; i < result.partitions().size(); i++) {
            Fetch.PartitionResult partition = result.partitions().get(i);
            if (partition.failure().isPresent()) {
                return 0; // the client must know at once
            }
            int read = partition.records().size();
            bytes += read > 0 && waiting.hasRecord(i) ? read : 0;
        }
        long missing = Math.min(request.minBytes(), Math.min(request.maxBytes(), MOST_BYTES)) - bytes;
        return missing > 0 && bytes > 0 && endsBeforeItsTime(request, result, waiting) ? 0 : missing;
    }

    /**
     * A read ends before an entry of the log's own, though there was more: waiting would not make it more. What was committed since it
     * began is none of that, the next read has it.
     */
    private boolean endsBeforeItsTime(Fetch request, Fetch.Result result, FetchWait waiting) {
        for (int i = 0; i < result.partitions().size(); i++) {
            Fetch.Partition wanted = request.partitions().get(i);
            int read = result.partitions().get(i).records().size();
            if (read > 0
                    && lookup.partition(wanted.topic(), wanted.partition())
                            .reader()
                            .hasMoreThan(wanted.offset(), waiting.markedEnd(i), read, wanted.maxBytes())) {
                return true;
            }
        }
        return false;
    }
}
