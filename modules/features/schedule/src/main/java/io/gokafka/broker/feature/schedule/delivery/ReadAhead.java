package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.record.Record;
import io.gokafka.broker.feature.schedule.index.PendingRecord;
import io.gokafka.broker.feature.schedule.index.PendingRecords;
import io.gokafka.broker.feature.schedule.index.ScheduleLog;
import io.gokafka.common.memory.Reservation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the content of records that are due soon. The due times in a large batch may be far apart, and each delivery would otherwise read
 * the batch again. The content at an offset never changes, so the cache is never stale.
 *
 * <p>Threading: one thread calls {@link #refresh}, and any thread may call the other methods.
 */
final class ReadAhead implements AutoCloseable {
    /** The interval between calls to {@link #refresh}. */
    static final Duration INTERVAL = Duration.ofSeconds(4);

    private static final System.Logger LOG = System.getLogger(ReadAhead.class.getName());
    private static final long AHEAD_MILLIS = 2 * INTERVAL.toMillis();

    /** A record that is overdue by more than this is waiting for something other than a read. */
    private static final long BEHIND_MILLIS = 1000;

    private final DeliveryServices services;
    private final ScheduleLog log;
    private final PendingRecords waiting;
    private volatile Map<Long, Record> kept = Map.of();
    private Optional<Reservation> memory = Optional.empty();
    private boolean isClosed;

    ReadAhead(DeliveryServices services, ScheduleLog log, PendingRecords waiting) {
        this.services = services;
        this.log = log;
        this.waiting = waiting;
    }

    /** Like {@link ScheduleLog#load}. */
    Map<Long, Record> load(List<PendingRecord> wanted) {
        Map<Long, Record> known = kept;
        Map<Long, Record> found = log.load(wanted.stream()
                .filter(record -> !known.containsKey(record.offset()))
                .toList());
        wanted.forEach(record -> found.computeIfAbsent(record.offset(), known::get));
        return found;
    }

    /** Caches nothing while memory is short. */
    void refresh() throws InterruptedException {
        Optional<Reservation> spare = Optional.empty();
        Map<Long, Record> content = Map.of();
        try {
            long now = services.kernel().clock().millis();
            List<PendingRecord> soon = waiting.due(now + AHEAD_MILLIS, Scheduler.MAX_RECORDS).stream()
                    .filter(record -> record.due() > now - BEHIND_MILLIS)
                    .toList();
            spare = services.reserveSpare(soon);
            content = spare.isPresent() ? load(soon) : content;
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Read-ahead failed; delivery will read the records itself and report any persistent failure: {0}",
                    e.toString());
        } finally {
            replace(content, spare);
        }
    }

    private synchronized void replace(Map<Long, Record> content, Optional<Reservation> reserved) {
        memory.ifPresent(Reservation::close);
        memory = reserved;
        kept = content;
        if (isClosed && reserved.isPresent()) {
            close();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        replace(Map.of(), Optional.empty());
    }
}
