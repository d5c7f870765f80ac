package io.gokafka.broker.feature.schedule.index;

import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.limit.Shortage;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.partition.read.PartitionReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * One partition's pending records. Every query first reads the log up to the high watermark.
 *
 * <p>Threading: thread-safe, under one lock. All methods except {@link #summary} block. Errors: a retriable {@link RequestException}.
 */
public final class PendingRecords implements AutoCloseable {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The state after the last read. Times are in epoch milliseconds, or {@code Long.MAX_VALUE} if there is no such record.
     *
     * @param dropped about how many pending records did not fit in memory
     * @param rejected how many records the target has rejected
     * @param nextDue the earliest due time of the deliverable records
     * @param earliestUnstable the earliest due time of the records that are waiting for a transaction to end
     * @param earliestDue the earliest due time of all records
     * @param readTo the offset after the last record that was read
     */
    public record Summary(
            long waiting,
            long dropped,
            int rejected,
            long nextDue,
            long earliestUnstable,
            long earliestDue,
            long readTo) {}

    /** A page of the list. */
    public record Listed(List<PendingRecord> records, boolean hasMore) {}

    /**
     * The pending record for a key.
     *
     * @param isCertain false if an open transaction or a lack of memory may hide the key's state
     */
    public record Found(Optional<PendingRecord> record, boolean isCertain) {}

    private final ReentrantLock lock = new ReentrantLock(true);
    private final PartitionReader reader;
    private final String topic;
    private final IndexBudget budget;
    private final IndexUpdater updater;
    private volatile Summary summary = new Summary(0, 0, 0, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 0);
    private boolean isClosed;

    /** Reads nothing yet. */
    public PendingRecords(ScheduleLog log, IndexBudget budget) {
        this.reader = log.log().reader();
        this.topic = log.log().name().topic();
        this.budget = budget;
        this.updater = new IndexUpdater(log, budget);
    }

    /** The state after the last read. */
    public Summary summary() {
        return summary;
    }

    /** The current state. */
    public Summary update() throws InterruptedException {
        return current(_ -> summary);
    }

    /** The first records that are due at a time, in their order. */
    public List<PendingRecord> due(long time, int maxRecords) throws InterruptedException {
        return current(index -> index.due(time, new Page(maxRecords)));
    }

    /** Those of the due records whose keys have no newer record, not even in an open transaction. */
    public List<PendingRecord> unchanged(List<PendingRecord> records) throws InterruptedException {
        return current(index -> records.stream().filter(index::isReady).toList());
    }

    /** The first records from a due time and an offset on. */
    public Listed list(long fromTime, long fromOffset, int limit) throws InterruptedException {
        List<PendingRecord> first = current(index -> index.list(fromTime, fromOffset, limit + 1));
        Page page = new Page(limit);
        for (PendingRecord record : first) {
            if (!page.add(record)) {
                return new Listed(page.records(), true);
            }
        }
        return new Listed(first, false);
    }

    /** Looks a key up. */
    public Found find(byte[] key) throws InterruptedException {
        return current(index -> {
            Optional<PendingRecord> record = updater.find(ByteBuffer.wrap(key));
            return new Found(record, record.isPresent() ? !index.isHeld(record.get()) : !updater.mayLackKeys());
        });
    }

    /**
     * Empty if the topic's team has room for a batch with this many schedules. Blocks only near the limit. A batch is rejected as a whole,
     * so new keys that come with a cancellation may use the budget's margin.
     */
    public Optional<Shortage> checkRoom(RecordBatch batch, int schedules) throws InterruptedException {
        long unread = Math.max(0, reader.highWatermark() - summary.readTo());
        if (budget.check(topic, unread + schedules).isEmpty()) {
            return Optional.empty();
        }
        Growth growth = current(_ -> Decompression.withRecords(batch, this::growthBy));
        long added = growth.keys();
        return growth.cancels() && budget.admitsInMargin(topic, added) ? Optional.empty() : budget.check(topic, added);
    }

    private record Growth(long keys, boolean cancels) {}

    private Growth growthBy(RawRecords records) {
        long newKeys = 0;
        Set<PendingRecord> cancelled = new HashSet<>();
        for (RawRecord record : records) {
            Optional<PendingRecord> known = updater.find(Objects.requireNonNull(record.key()));
            if (record.isTombstone()) {
                known.ifPresent(cancelled::add);
            } else if (known.isPresent()) {
                cancelled.remove(known.get());
            } else {
                newKeys++;
            }
        }
        // An open transaction may already have canceled a held key and reused its room.
        long freed = cancelled.stream()
                .filter(record -> !updater.index().isHeld(record))
                .count();
        return new Growth(newKeys - freed, !cancelled.isEmpty());
    }

    /** Leaves a record out of {@link #due} until {@link #retryRejected}. */
    public void reject(PendingRecord record) {
        change(() -> updater.index().reject(record));
    }

    /** Undoes each {@link #reject}. */
    public void retryRejected() {
        change(() -> updater.index().releaseRejected());
    }

    /** Records a delivery before its tombstones are appended. One of the next three methods must follow. */
    public void began(ProducerIdentity transaction) {
        change(() -> updater.began(transaction));
    }

    /** Records that a delivery will never commit. */
    public void aborted(ProducerIdentity transaction) {
        change(() -> updater.aborted(transaction));
    }

    /** Records that a delivery's commit got no response. Its records wait until the log has the transaction's marker. */
    public void inDoubt(ProducerIdentity transaction) {
        change(() -> updater.inDoubt(transaction));
    }

    /** Records a delivery's commit, which the log only shows later. */
    public void committed(ProducerIdentity transaction, List<PendingRecord> records) {
        change(() -> updater.committed(transaction, records));
    }

    @Override
    public void close() {
        change(() -> {
            isClosed = true;
            updater.close();
        });
    }

    private <T> T current(Function<ScheduleIndex, T> request) throws InterruptedException {
        if (!lock.tryLock(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED, "the partition leader is still loading the schedules; try again");
        }
        try {
            if (isClosed) {
                throw new RequestException(ErrorCode.NO_LEADER, "this broker no longer leads the partition; try again");
            }
            updater.catchUp();
            ScheduleIndex index = updater.index();
            summary = new Summary(
                    index.size() + index.dropped(),
                    index.dropped(),
                    index.rejectedCount(),
                    index.nextDue(),
                    updater.earliestUnstable(),
                    Math.min(index.earliestDue(), updater.earliestUnstable()),
                    updater.scanned());
            return request.apply(index);
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
