package io.gokafka.broker.request;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.transport.FetchWatch;
import io.gokafka.broker.partition.FetchWait;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.tier.TieredReads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Decides when a fetch has waited long enough. A partition that has been read to the end costs nothing until it changes.
 *
 * <p>Threading: not thread-safe; used by one thread at a time.
 */
final class WatchedPartitions implements FetchWatch {
    /** No fetch waits longer than this; the client then fetches again. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** A byte count large enough to end any wait. */
    private static final long ENOUGH = Integer.MAX_VALUE;

    private final TopicLookup lookup;
    private final Failures failures;
    private final FetchWait<TopicPartition> wait = new FetchWait<>();
    private final Map<TopicPartition, Fetch.Partition> wanted = new HashMap<>();
    /** The partitions that are not known to have been read to the end. */
    private final Set<TopicPartition> unread = new LinkedHashSet<>();

    /** The unread partitions that are waiting for a download from tiered storage. */
    private final Set<TopicPartition> loading = new HashSet<>();

    WatchedPartitions(TopicLookup lookup, Failures failures) {
        this.lookup = lookup;
        this.failures = failures;
    }

    @Override
    public Set<TopicPartition> await(Fetch changes) throws InterruptedException {
        return await(changes, new CompletableFuture<>());
    }

    @Override
    public Set<TopicPartition> await(Fetch changes, CompletableFuture<?> abandoned) throws InterruptedException {
        wait.endOn(abandoned);
        Duration timeout = changes.maxWait().compareTo(MAX_WAIT) < 0 ? changes.maxWait() : MAX_WAIT;
        long deadline = System.nanoTime() + timeout.toNanos();
        Set<TopicPartition> changed = want(changes);
        long missing;
        do {
            wait.forEachChanged(unread::add);
            changed.addAll(unread);
            missing = missingBytes(
                    changes, Math.min(changes.minBytes(), Math.min(changes.maxBytes(), FetchHandler.MAX_BYTES)));
        } while (missing > 0 && wait.await(missing, deadline));
        wait.forEachChanged(changed::add);
        changed.removeAll(loading);
        return changed;
    }

    /**
     * Waits until a fetch would return a record or an error, or no tiered download is running. The deadline is a {@link System#nanoTime}
     * value.
     */
    void awaitDownloads(Fetch request, long deadline) throws InterruptedException {
        var _ = want(request);
        do {
            wait.forEachChanged(unread::add);
        } while (missingBytes(request, 1) > 0 && !loading.isEmpty() && wait.await(1, deadline));
    }

    private Set<TopicPartition> want(Fetch changes) {
        Set<TopicPartition> changed = new HashSet<>();
        for (Fetch.Partition partition : changes.partitions()) {
            TopicPartition name = new TopicPartition(partition.topic(), partition.partition());
            // If a request lists a partition twice, keep the lower offset, which has records first.
            boolean isFirst = changed.add(name);
            wanted.merge(name, partition, (old, now) -> isFirst || now.offset() < old.offset() ? now : old);
            unread.add(name);
        }
        return changed;
    }

    /** Whether a tiered read finds its records in memory. A failed download returns false, so the fetch waits and the client does not retry at once. */
    private boolean isDownloaded(TopicPartition name, PartitionReader reader, long offset, Isolation isolation) {
        PartitionReader.Download download = reader.download(offset, isolation, TieredReads.Need.after(loading.size()));
        if (download == PartitionReader.Download.RUNNING) {
            loading.add(name);
        }
        return download == PartitionReader.Download.DONE;
    }

    private long missingBytes(Fetch request, int minBytes) {
        long missing = minBytes;
        loading.clear();
        for (Iterator<TopicPartition> each = unread.iterator(); each.hasNext(); ) {
            TopicPartition name = each.next();
            Fetch.Partition from = Objects.requireNonNull(wanted.get(name));
            try {
                HostedPartition partition = lookup.partition(name.topic(), name.partition());
                Isolation isolation = lookup.isolation(name.topic(), request.isolation());
                FetchWait.Mark mark = wait.watch(name, partition, from.offset(), isolation);
                failures.checkServes(partition.replica(), from, request.anyReplica());
                if (partition.reader().seemsOutOfRange(from.offset())) {
                    missing = 0;
                } else if (from.offset() >= mark.highWatermark()) {
                    each.remove();
                } else if (from.offset() < mark.end() && partition.reader().isTiered(from.offset())) {
                    missing = missing > 0 && isDownloaded(name, partition.reader(), from.offset(), isolation)
                            ? 0
                            : missing;
                } else if (missing > 0) {
                    missing -= bytes(partition.reader(), from, isolation, mark, missing);
                }
            } catch (RuntimeException e) {
                missing = 0; // respond immediately; the fetch itself reports the error
            }
        }
        return missing;
    }

    /**
     * How many bytes a partition adds to the response. Empty batches that compaction may have left at the end do not count, because clients
     * that only advance their position from records would refetch them in a tight loop.
     */
    private static long bytes(
            PartitionReader reader, Fetch.Partition from, Isolation isolation, FetchWait.Mark mark, long missing) {
        if (!reader.hasRecordFrom(from.offset(), isolation)) {
            return 0;
        }
        if (missing == 1) {
            return ENOUGH;
        }
        try (LogSlice read = reader.read(from.offset(), from.maxBytes(), isolation)) {
            // A read stops before an internal log entry, and waiting would not make it any longer.
            boolean endsEarly = read.size() < missing
                    && reader.hasMoreThan(from.offset(), mark.end(), read.size(), from.maxBytes());
            return endsEarly ? ENOUGH : read.size();
        }
    }

    @Override
    public void forget(TopicPartition partition) {
        wanted.remove(partition);
        unread.remove(partition);
        wait.forget(partition);
    }

    @Override
    public void close() {
        wait.close();
    }
}
