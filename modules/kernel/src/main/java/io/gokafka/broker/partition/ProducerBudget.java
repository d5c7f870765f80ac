package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.limit.StateLimit;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the idempotent producers that all partitions of a broker remember. A producer counts once for each partition.
 *
 * <ul>
 *   <li>From half of the limit on, silent producers expire early.
 *   <li>At the limit, leaders refuse new producers. A further quarter is a reserve for established producers, and for partitions with few producers.
 *   <li>A follower and a replay cannot refuse. At five quarters of the limit, the largest tables forget their longest silent producers.
 * </ul>
 *
 * <p>Threading: safe for use by several threads. This object's lock comes before the lock of any table.
 */
final class ProducerBudget {
    /** A partition with fewer producers is not the reason why the budget is full. */
    static final int FEW_PRODUCERS = 100;

    /** How long a silent producer is remembered while the broker is short of room. Longer than clients retry by default. */
    static final Duration SHORT_EXPIRATION = Duration.ofMinutes(15);

    private static final StateLimit.Kind PRODUCERS = new StateLimit.Kind(
            "producers",
            "idempotent producers",
            "Let each application reuse one producer. Silent producers are forgotten after 15 minutes.");

    private final long max;
    private final StateLimit limit;
    private final AtomicLong producers = new AtomicLong();
    private final AtomicLong retrying = new AtomicLong();
    private final Set<ProducerTable> tables = new LinkedHashSet<>();

    /** By how many producers the last eviction has missed its aim. Producers with open transactions are never evicted. */
    private volatile long notEvictable;

    ProducerBudget(long max) {
        this.max = max;
        this.limit = new StateLimit(PRODUCERS, () -> (double) producers.get() / max);
    }

    StateLimit limit() {
        return limit;
    }

    /** Counts a table's producers until {@link #remove}. The table's transactions must be restored already. */
    synchronized void add(ProducerTable table) {
        tables.add(table);
        table.countIn(producers);
    }

    synchronized void remove(ProducerTable table) {
        tables.remove(table);
        table.countIn(new AtomicLong());
    }

    boolean hasRoom() {
        return producers.get() < max;
    }

    /** Whether a batch may be appended although there is no {@linkplain #hasRoom room}. */
    boolean admitsWhenFull(RecordBatch batch, ProducerTable table) {
        boolean mayUseReserve = ProducerTable.isOfEstablishedProducer(batch) || table.size() < FEW_PRODUCERS;
        return table.get(batch.producerId()).isPresent() || (mayUseReserve && producers.get() < max + max / 4);
    }

    /** How many {@link ExpiredProducers} a table may keep: an even share of a quarter of the limit. */
    synchronized int expiredPerTable() {
        return (int) Math.min(ExpiredProducers.MAX, max / 4 / Math.max(1, tables.size()));
    }

    boolean isHalfFull() {
        return producers.get() >= max / 2;
    }

    /** Counts the entries of all {@link RefusedBatches}. */
    void addRetrying(int change) {
        retrying.addAndGet(change);
    }

    boolean hasRoomForRetrying() {
        return retrying.get() < max / 4;
    }

    /** Makes room after a table may have grown; cheap below seven eighths of the limit. The caller must hold the lock of no table. */
    void enforce(ProducerTable grown) {
        if (producers.get() >= max - max / 8) {
            grown.forgetOutdated();
        }
        if (isOverfull()) {
            evict();
        } else if (notEvictable > 0 && hasRoom()) {
            notEvictable = 0;
        }
    }

    private boolean isOverfull() {
        return producers.get() - notEvictable > max + max / 4;
    }

    private synchronized void evict() {
        if (isOverfull()) {
            long aim = max + max / 16;
            int size = largestSize(
                    tables.stream().mapToInt(ProducerTable::size).sorted().toArray(), aim);
            tables.forEach(table -> table.shrinkTo(size));
            notEvictable = Math.max(0, producers.get() - aim);
        }
    }

    /** The size to which the larger tables must shrink, so that all tables together have at most {@code total} producers. */
    private static int largestSize(int[] ascending, long total) {
        long left = total;
        for (int i = 0; i < ascending.length; i++) {
            long even = left / (ascending.length - i);
            if (ascending[i] > even) {
                return (int) even;
            }
            left -= ascending[i];
        }
        return Integer.MAX_VALUE;
    }
}
