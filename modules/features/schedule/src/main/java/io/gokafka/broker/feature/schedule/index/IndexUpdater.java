package io.gokafka.broker.feature.schedule.index;

import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schedule.topic.ScheduleHeaders;
import io.gokafka.broker.partition.LogPin;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.common.time.Deadline;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps an index in sync with a partition's log. Records below the last stable offset change the index. Those from there to the high
 * watermark only hold their keys back, because their transactions may still abort.
 *
 * <p>Threading: one thread at a time. Errors: after an exception, the index must not be used until {@link #catchUp} succeeds again.
 */
final class IndexUpdater {
    private static final long NEVER = Long.MAX_VALUE;
    private static final Duration REFILL_PAUSE = Duration.ofSeconds(30);

    private final ScheduleLog log;
    private final PartitionReader reader;
    private final IndexBudget budget;
    private final IndexBudget.Share share;
    private final KeyDigest.Maker digests = new KeyDigest.Maker();

    /** This leader's running and aborted deliveries, whose tombstones hold no key back, each with an offset above those tombstones. */
    private final Map<ProducerIdentity, Long> ownTransactions = new HashMap<>();

    private ScheduleIndex index = new ScheduleIndex();
    private boolean isLoaded;
    private Deadline nextRefill = Deadline.in(Duration.ZERO);

    /** The index has the committed records below this offset. */
    private long applied;

    /** The records from {@link #applied} to this offset hold their keys back. */
    private long scanned;

    private long unstableNewKeys;
    private long earliestUnstable = NEVER;

    IndexUpdater(ScheduleLog log, IndexBudget budget) {
        this.log = log;
        this.reader = log.log().reader();
        this.budget = budget;
        this.share = budget.open(log.log().name().topic());
    }

    ScheduleIndex index() {
        return index;
    }

    Optional<PendingRecord> find(ByteBuffer key) {
        return index.find(digests.of(key));
    }

    long scanned() {
        return scanned;
    }

    /** Whether a key that is not in the index may have a pending record. */
    boolean mayLackKeys() {
        return index.dropped() + unstableNewKeys > 0;
    }

    /** The earliest due time among the records that are waiting for a transaction to end. */
    long earliestUnstable() {
        return Math.min(earliestUnstable, index.earliestHeld());
    }

    /** Reads the log up to the current high watermark. */
    void catchUp() {
        long end = reader.highWatermark();
        fitIntoBudget();
        if (!isLoaded || !follow(end)) {
            load(end);
        }
        while (index.isExhausted() || mayRefillEarly()) {
            refill(end);
        }
        ownTransactions.values().removeIf(after -> after <= applied);
    }

    /** Returns false when compaction may have removed a tombstone that the index has not applied. */
    private boolean follow(long end) {
        long from = applied;
        if (from < reader.logStartOffset()) {
            return false;
        }
        try {
            readTo(end);
        } finally {
            isLoaded = from >= log.log().tombstonesBelow();
        }
        return isLoaded;
    }

    private void load(long end) {
        isLoaded = false;
        index = new ScheduleIndex();
        try (LogPin pin = log.log().pin()) {
            // Otherwise a value could be read before a compaction that then removes its tombstone.
            pin.stopCompaction();
            readFromStart(end);
        }
    }

    private boolean mayRefillEarly() {
        return index.dropped() > 0 && budget.isWorthRefill(index.dropped()) && nextRefill.passed();
    }

    private void refill(long end) {
        try (LogPin pin = log.log().pin()) {
            pin.stopCompaction();
            if (follow(end)) {
                index.beginRefill(applied);
            } else {
                index = new ScheduleIndex();
            }
            readFromStart(end);
        }
    }

    private void readFromStart(long end) {
        isLoaded = false;
        applied = reader.logStartOffset();
        forgetUnstable();
        readTo(end);
        isLoaded = true;
        nextRefill = Deadline.in(REFILL_PAUSE);
    }

    private void readTo(long end) {
        Yielder pace = new Yielder();
        long stable = reader.lastStableOffset();
        while (applied < stable) {
            forgetUnstable();
            applied = scan(applied, Isolation.READ_COMMITTED, (_, records) -> apply(records));
            scanned = applied;
            pace.pauseIfDue();
        }
        while (scanned < end) {
            scanned = scan(scanned, Isolation.READ_UNCOMMITTED, this::hold);
            pace.pauseIfDue();
        }
        fitIntoBudget();
    }

    private long scan(long from, Isolation isolation, ScheduleLog.BatchVisitor visitor) {
        long next = log.scan(from, isolation, visitor);
        if (next <= from) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "offset " + from + " of " + log.log().name() + " cannot be read yet; try again");
        }
        return next;
    }

    private void apply(RawRecords records) {
        for (RawRecord record : records) {
            ByteBuffer key = record.key();
            long due = dueTime(record);
            if (key != null && due == NEVER) {
                index.cancel(digests.of(key), record.offset());
            } else if (key != null) {
                index.schedule(new PendingRecord(digests.of(key), record.offset(), due, PendingRecord.bytesOf(record)));
            }
        }
        fitIntoBudget();
    }

    private void hold(RecordBatch batch, RawRecords records) {
        if (batch.isTransactional()
                && ownTransactions.containsKey(new ProducerIdentity(batch.producerId(), batch.producerEpoch()))) {
            return;
        }
        for (RawRecord record : records) {
            ByteBuffer key = record.key();
            if (key != null && !index.hold(digests.of(key)) && !record.isTombstone()) {
                unstableNewKeys++;
            }
            earliestUnstable = Math.min(earliestUnstable, dueTime(record));
        }
    }

    /** Only a link can deliver a record without a valid time. Compaction lets it replace the key's schedule, so the index does too. */
    private static long dueTime(RawRecord record) {
        try {
            return record.isTombstone() ? NEVER : ScheduleHeaders.dueTime(record);
        } catch (IllegalArgumentException _) {
            return NEVER;
        }
    }

    private void forgetUnstable() {
        index.releaseHeld();
        scanned = applied;
        unstableNewKeys = 0;
        earliestUnstable = NEVER;
    }

    private void fitIntoBudget() {
        do {
            share.set(index.size(), index.dropped() + unstableNewKeys);
        } while (share.isExceeded() && index.dropLatest());
    }

    void began(ProducerIdentity transaction) {
        ownTransactions.put(transaction, Long.MAX_VALUE);
    }

    void aborted(ProducerIdentity transaction) {
        ownTransactions.put(transaction, reader.highWatermark());
    }

    /** The tombstones of a transaction that may have committed are treated like a client's. */
    void inDoubt(ProducerIdentity transaction) {
        ownTransactions.remove(transaction);
        forgetUnstable();
    }

    /** Removes the records by key, because a reload may have replaced the objects. */
    void committed(ProducerIdentity transaction, List<PendingRecord> records) {
        ownTransactions.remove(transaction);
        records.forEach(record -> index.cancel(record.key(), record.offset() + 1));
    }

    void close() {
        index = new ScheduleIndex();
        share.close();
    }
}
