package io.gokafka.broker.partition.state;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.limit.Shortage;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.limit.Teams;
import io.gokafka.broker.limit.Teams.Team;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Limits the number of idempotent producers that a broker tracks across all partitions. A producer counts once per partition.
 *
 * <ul>
 *   <li>At 50% of the limit, idle producers start to expire early.
 *   <li>Once a topic's team exceeds its {@link FairShare}, leaders reject new producers. Another 25% of the limit is reserved for
 *       established producers and for partitions with few producers.
 *   <li>A partition with a quarter of the limit rejects new producers in the same way, which bounds the size of its snapshots.
 *   <li>Followers and log replay cannot reject a batch. Above 125% of the limit, the largest tables of the largest teams evict their least
 *       recently active producers.
 * </ul>
 *
 * <p>Threading: safe for use by several threads. Lock order: this object first, then a table.
 */
public final class ProducerBudget {
    /** A partition with fewer producers is not the reason why the budget is full. */
    public static final int FEW_PRODUCERS = 100;

    /** How long an idle producer is remembered while the budget is tight. Longer than clients retry by default. */
    public static final Duration SHORT_EXPIRATION = Duration.ofMinutes(15);

    private static final StateLimit.Kind PRODUCERS = new StateLimit.Kind(
            "producers",
            "idempotent producers",
            "Reuse a single producer in each application. Idle producers expire after 15 minutes.");

    private final long max;
    private final StateLimit limit;
    private final FairShare fair;
    private final Holdings producers = new Holdings();
    private final AtomicLong retrying = new AtomicLong();

    /** Each table with its topic. */
    private final Map<ProducerTable, String> tables = new LinkedHashMap<>();

    /** The number of producers by which the last eviction missed its target. Producers with open transactions are never evicted. */
    private volatile long notEvictable;

    ProducerBudget(long max, FairShare fair) {
        this.fair = fair;
        this.max = max;
        this.limit = new StateLimit(
                PRODUCERS, () -> (double) producers.total() / max, () -> fair.describeLargest(producers));
    }

    StateLimit limit() {
        return limit;
    }

    /** Counts a table's producers until {@link #remove}. The table's transactions must be restored already. */
    synchronized void add(ProducerTable table, String topic) {
        tables.put(table, topic);
        table.countIn(change -> producers.add(topic, change));
    }

    synchronized void remove(ProducerTable table) {
        tables.remove(table);
        table.countIn(_ -> {});
    }

    long count() {
        return producers.total();
    }

    /** Whether a batch with a producer id may be appended to a partition of a topic. Cheap for a producer that the table has. */
    boolean admits(RecordBatch batch, ProducerTable table, String topic) {
        if (table.has(batch.producerId())) {
            return true;
        }
        if (table.size() >= Math.max(max / 4, ProducerTable.USUAL_PRODUCERS)
                && !ProducerTable.isOfEstablishedProducer(batch)) {
            return false;
        }
        return shortage(topic)
                .map(shortage -> fitsReserve(batch, table, shortage))
                .orElse(true);
    }

    private boolean fitsReserve(RecordBatch batch, ProducerTable table, Shortage shortage) {
        boolean isQuiet = table.size() < FEW_PRODUCERS && shortage.cause() != Shortage.Cause.HEAP;
        return (isQuiet || ProducerTable.isOfEstablishedProducer(batch)) && producers.total() < max + max / 4;
    }

    private Optional<Shortage> shortage(String topic) {
        return fair.check(topic, 1, max, producers);
    }

    /** The error is retriable, because idle producers will soon expire and make room. */
    RequestException refusal(String topic, String what) {
        return shortage(topic)
                .map(shortage -> limit.refusal(ErrorCode.OVERLOADED, what, shortage, "producers"))
                .orElseGet(() -> limit.refusal(ErrorCode.OVERLOADED, what));
    }

    /** How many {@link ExpiredProducers} a table may keep: an even share of a quarter of the limit. */
    synchronized int expiredPerTable() {
        return (int) Math.min(ExpiredProducers.MAX, max / 4 / Math.max(1, tables.size()));
    }

    public boolean isHalfFull() {
        return producers.total() >= max / 2;
    }

    /** Counts the entries of all {@code RefusedBatches}. */
    public void addRetrying(int change) {
        retrying.addAndGet(change);
    }

    public boolean hasRoomForRetrying() {
        return retrying.get() < max / 4;
    }

    /**
     * Makes room after a table may have grown; cheap below seven eighths of the limit. The caller must not hold any table's lock.
     *
     * @param isLive whether the table's replica has caught up, so that a batch's arrival shows that its producer is active
     */
    void enforce(ProducerTable grown, BooleanSupplier isLive) {
        if (producers.total() >= max - max / 8 && !isLive.getAsBoolean()) {
            grown.forgetOutdated();
        }
        if (isOverfull()) {
            evict();
        } else if (notEvictable > 0 && producers.total() < max) {
            notEvictable = 0;
        }
    }

    private boolean isOverfull() {
        return producers.total() - notEvictable > max + max / 4;
    }

    private synchronized void evict() {
        if (isOverfull()) {
            long aim = max + max / 16;
            Collection<List<ProducerTable>> teams = tablesByTeam();
            int perTeam = largestSize(teams.stream().mapToInt(own -> sizes(own).sum()), aim);
            for (List<ProducerTable> own : teams) {
                int size = largestSize(sizes(own), perTeam);
                own.forEach(table -> table.shrinkTo(size));
            }
            notEvictable = Math.max(0, producers.total() - aim);
        }
    }

    private Collection<List<ProducerTable>> tablesByTeam() {
        Teams teams = fair.teams();
        Map<Team, List<ProducerTable>> byTeam = new LinkedHashMap<>();
        tables.forEach((table, topic) ->
                byTeam.computeIfAbsent(teams.of(topic), _ -> new ArrayList<>()).add(table));
        return byTeam.values();
    }

    private static IntStream sizes(List<ProducerTable> some) {
        return some.stream().mapToInt(ProducerTable::size);
    }

    /** The highest cap on the individual sizes that keeps their sum within {@code total}. */
    private static int largestSize(IntStream sizes, long total) {
        int[] ascending = sizes.sorted().toArray();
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
