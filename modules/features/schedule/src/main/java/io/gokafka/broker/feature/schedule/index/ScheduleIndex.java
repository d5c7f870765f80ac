package io.gokafka.broker.feature.schedule.index;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * The latest pending record for each key. No I/O; one thread at a time.
 *
 * <p>An index with too many records drops those that are due last. It then has all records before its <i>horizon</i>, and gets the others
 * through a {@link #beginRefill refill}.
 */
final class ScheduleIndex {
    private static final PendingRecord NO_HORIZON =
            new PendingRecord(new KeyDigest(0, 0), Long.MAX_VALUE, Long.MAX_VALUE, 0);
    private static final int HORIZON_SAMPLES = 100;

    private final KeyTable keys = new KeyTable();
    private final DueQueue ready = new DueQueue();

    /** The records whose keys have a newer record beyond the last stable offset. */
    private final DueQueue held = new DueQueue();

    /** The records that the target currently rejects. */
    private final DueQueue rejected = new DueQueue();

    private PendingRecord horizon = NO_HORIZON;
    private long dropped;
    private PendingRecord horizonBeforeRefill = NO_HORIZON;
    private long refillEnd;

    int size() {
        return keys.size();
    }

    /** An upper bound on the number of pending records beyond the horizon. */
    long dropped() {
        return dropped;
    }

    int rejectedCount() {
        return rejected.size();
    }

    Optional<PendingRecord> find(KeyDigest key) {
        return Optional.ofNullable(keys.get(key));
    }

    /** Applies a committed record with a value. */
    void schedule(PendingRecord record) {
        cancel(record.key(), record.offset());
        // The log still has delivered records, which would fill the index before their tombstones are read.
        boolean wasIndexed =
                record.offset() < refillEnd && PendingRecord.ORDER.compare(record, horizonBeforeRefill) < 0;
        if (wasIndexed || keys.get(record.key()) != null) {
            return;
        }
        if (PendingRecord.ORDER.compare(record, horizon) < 0) {
            keys.add(record);
            ready.add(record);
        } else {
            dropped++;
        }
    }

    /** Applies a committed tombstone. */
    void cancel(KeyDigest key, long offset) {
        PendingRecord known = keys.get(key);
        if (known != null && known.offset() < offset) {
            remove(known);
        }
    }

    private void remove(PendingRecord record) {
        if (ready.remove(record) || held.remove(record) || rejected.remove(record)) {
            keys.remove(record);
        }
    }

    /** Keeps a key's record from delivery until {@link #releaseHeld}. Returns whether the index has the key. */
    boolean hold(KeyDigest key) {
        PendingRecord known = keys.get(key);
        if (known != null && (ready.remove(known) || rejected.remove(known))) {
            held.add(known);
        }
        return known != null;
    }

    void releaseHeld() {
        held.moveAllTo(ready);
    }

    /** Keeps a record from delivery until {@link #releaseRejected}. */
    void reject(PendingRecord record) {
        if (ready.remove(record)) {
            rejected.add(record);
        }
    }

    void releaseRejected() {
        rejected.moveAllTo(ready);
    }

    boolean isReady(PendingRecord record) {
        return ready.contains(record);
    }

    boolean isHeld(PendingRecord record) {
        return held.contains(record);
    }

    /** The due time of the next record that may be delivered. */
    long nextDue() {
        return ready.earliestDue();
    }

    long earliestHeld() {
        return held.earliestDue();
    }

    long earliestDue() {
        return Math.min(Math.min(nextDue(), horizon.due()), Math.min(earliestHeld(), rejected.earliestDue()));
    }

    /** The first records that can be delivered at the given time. */
    List<PendingRecord> due(long time, Page page) {
        ready.visitWhile(record -> record.due() <= time && page.add(record));
        return page.records();
    }

    /** The first records from a due time and an offset on. Held and rejected records are included. */
    List<PendingRecord> list(long fromTime, long fromOffset, int limit) {
        PriorityQueue<PendingRecord> first = new PriorityQueue<>(PendingRecord.ORDER.reversed());
        for (DueQueue queue : List.of(ready, held, rejected)) {
            for (PendingRecord record : queue.unordered()) {
                if (record.compareTo(fromTime, fromOffset) >= 0
                        && (first.size() < limit || PendingRecord.ORDER.compare(record, first.element()) < 0)) {
                    first.add(record);
                    if (first.size() > limit) {
                        first.remove();
                    }
                }
            }
        }
        return first.stream().sorted(PendingRecord.ORDER).toList();
    }

    /** Drops about the latest quarter of the ready records. Returns false when too few records are ready. */
    boolean dropLatest() {
        List<PendingRecord> all = ready.unordered();
        if (all.size() < HORIZON_SAMPLES) {
            return false;
        }
        PendingRecord firstDropped = IntStream.range(0, HORIZON_SAMPLES)
                .mapToObj(i -> all.get((int) ((long) i * all.size() / HORIZON_SAMPLES)))
                .sorted(PendingRecord.ORDER)
                .toList()
                .get(HORIZON_SAMPLES * 3 / 4);
        List<PendingRecord> latest = all.stream()
                .filter(record -> PendingRecord.ORDER.compare(record, firstDropped) >= 0)
                .toList();
        latest.reversed().forEach(this::remove);
        dropped += latest.size();
        horizon = Collections.min(List.of(horizon, firstDropped), PendingRecord.ORDER);
        return true;
    }

    /** Whether the next record to deliver may be beyond the horizon. */
    boolean isExhausted() {
        return dropped > 0 && (ready.size() == 0 || nextDue() > horizon.due());
    }

    /** Prepares to reread the log from the start. The index has already applied the records below {@code end}. */
    void beginRefill(long end) {
        horizonBeforeRefill = horizon;
        refillEnd = end;
        horizon = NO_HORIZON;
        dropped = 0;
    }
}
