package io.gokafka.broker.request;

import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.read.CommittedSlice;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.common.thread.CallerRuns;
import io.gokafka.common.time.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles fetch requests: waits until enough data is available, then reads it. */
final class FetchHandler implements BlockingHandler<Fetch, Fetch.Result> {
    /** The maximum size of a fetch response, so that consumers cannot exhaust memory. */
    static final int MAX_BYTES = 64 << 20;

    /** Once a response lists this many aborted transactions, it gets no records from further partitions. */
    private static final int MAX_ABORTED = 10_000;

    /** Limits the tiered partitions in a response, because each one holds a cache chunk. */
    private static final int MAX_TIERED = 16;

    private final TopicLookup lookup;
    private final Failures failures;

    FetchHandler(TopicLookup lookup, Failures failures) {
        this.lookup = lookup;
        this.failures = failures;
    }

    @Override
    public CompletableFuture<Fetch.Result> handle(Fetch request, RequestContext context) {
        if (request.maxWait().isPositive() || !CallerRuns.isAllowed()) {
            return BlockingHandler.super.handle(request, context);
        }
        try {
            return CompletableFuture.completedFuture(answer(request, context));
        } catch (InterruptedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Fetch.Result answer(Fetch request, RequestContext context) throws InterruptedException {
        check(request);
        lookup.awaitOpened(request.partitions());
        if (request.maxWait().isPositive()) {
            try (WatchedPartitions watched = new WatchedPartitions(lookup, failures)) {
                var _ = watched.await(request);
            }
        }
        Fetch.Result result = readOrAwaitDownloads(request);
        awaitSuccessors(result);
        return result;
    }

    private void awaitSuccessors(Fetch.Result result) throws InterruptedException {
        try {
            for (Fetch.PartitionResult each : result.partitions()) {
                if (each.failure().isPresent()) {
                    lookup.awaitSuccessor(each.topic(), each.partition());
                }
            }
        } catch (InterruptedException e) {
            result.close();
            throw e;
        }
    }

    /**
     * If the response has other records or errors to return, a partition that is waiting for tiered storage is left empty. Otherwise the
     * fetch waits and eventually fails, because consumers may mistake an empty response for the end of the log.
     */
    private Fetch.Result readOrAwaitDownloads(Fetch request) throws InterruptedException {
        Deadline deadline = Deadline.in(PartitionReader.LOAD_TIMEOUT);
        while (true) {
            Downloads downloads = new Downloads(!deadline.passed());
            Fetch.Result result = read(request, downloads);
            if (!downloads.isAnyRunning
                    || result.partitions().stream()
                            .anyMatch(each ->
                                    each.records().size() > 0 || each.failure().isPresent())) {
                return result;
            }
            result.close();
            try (WatchedPartitions watched = new WatchedPartitions(lookup, failures)) {
                watched.awaitDownloads(request, deadline.nanos());
            }
        }
    }

    /** Tracks the downloads encountered during one read attempt of a fetch. */
    private static final class Downloads {
        private final boolean mayWait;
        private boolean isAnyRunning;
        private int reads;
        private int missing;

        Downloads(boolean mayWait) {
            this.mayWait = mayWait;
        }

        boolean skips(PartitionReader reader, long offset, Isolation isolation) {
            if (!reader.isTiered(offset)) {
                return false;
            }
            if (reads == MAX_TIERED) {
                return true;
            }
            TieredReads.Need need = TieredReads.Need.after(missing);
            PartitionReader.Download download = reader.download(offset, isolation, need);
            reads += download == PartitionReader.Download.DONE ? 1 : 0;
            missing += download == PartitionReader.Download.RUNNING ? 1 : 0;
            boolean isRunning =
                    download == PartitionReader.Download.RUNNING && (mayWait || need == TieredReads.Need.IF_CACHED);
            isAnyRunning |= isRunning && mayWait;
            return isRunning;
        }
    }

    private static void check(Fetch request) {
        boolean negative = request.minBytes() < 0
                || request.maxBytes() < 0
                || request.maxWait().isNegative();
        for (Fetch.Partition partition : request.partitions()) {
            negative |= partition.maxBytes() < 0;
        }
        if (negative) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "fetch sizes and wait times must not be negative");
        }
    }

    private Fetch.Result read(Fetch request, Downloads downloads) {
        List<Fetch.PartitionResult> results =
                new ArrayList<>(request.partitions().size());
        int left = Math.min(request.maxBytes(), MAX_BYTES);
        boolean first = true;
        int aborted = 0;
        for (Fetch.Partition wanted : request.partitions()) {
            // The first batch is returned regardless of its size, so that a consumer always makes progress; later
            // partitions wait their turn.
            int allowed = Math.min(wanted.maxBytes(), left);
            Fetch.PartitionResult result = read(request, wanted, first || allowed > 0, allowed, downloads);
            if (!first && result.records().size() > left) {
                result.records().close();
                result = withoutRecords(result);
            }
            left -= Math.min(left, result.records().size());
            aborted += result.aborted().size();
            left = aborted < MAX_ABORTED ? left : 0;
            first &= result.records().size() == 0;
            results.add(result);
        }
        return new Fetch.Result(results);
    }

    private Fetch.PartitionResult read(
            Fetch request, Fetch.Partition wanted, boolean mayRead, int maxBytes, Downloads downloads) {
        try {
            ClusterImage.Topic topic = lookup.topicOf(wanted.topic(), wanted.partition());
            HostedPartition partition = lookup.hosted(topic, wanted.partition());
            failures.checkServes(partition.replica(), wanted, request.anyReplica());
            PartitionReader reader = partition.reader();
            long startOffset = reader.logStartOffset();
            Isolation isolation = lookup.isolation(wanted.topic(), request.isolation());
            LogSlice slice = mayRead && !downloads.skips(reader, wanted.offset(), isolation)
                    ? partition.fetch(wanted.offset(), maxBytes, isolation)
                    : LogSlice.EMPTY;
            if (isolation != request.isolation()) {
                slice = withoutAborted(reader, wanted.offset(), slice);
            }
            return new Fetch.PartitionResult(
                    wanted.topic(),
                    wanted.partition(),
                    Optional.empty(),
                    reader.highWatermark(),
                    startOffset,
                    slice,
                    reader.end(Isolation.READ_COMMITTED),
                    aborted(reader, request.isolation(), wanted.offset(), slice),
                    Optional.of(topic.id()));
        } catch (RuntimeException e) {
            Failure failure = failures.toRequestException(e).failure();
            return new Fetch.PartitionResult(
                    wanted.topic(), wanted.partition(), Optional.of(failure), -1, -1, LogSlice.EMPTY);
        }
    }

    private static LogSlice withoutAborted(PartitionReader reader, long offset, LogSlice records) {
        try {
            return CommittedSlice.of(records, reader.aborted(offset, records));
        } catch (RuntimeException e) {
            records.close();
            throw e;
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
                List.of(),
                result.topicId());
    }
}
