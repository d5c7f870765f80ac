package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.DescribeProducers.Producer;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.TopicLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Aborts hanging transactions: those that are open in a partition that this broker leads, but unknown to every coordinator, for example
 * after {@code __transaction_state} lost a majority of its replicas. They would block {@code read_committed} consumers forever.
 *
 * <p>Threading: single-threaded.
 */
public final class HangingTransactions {
    private static final System.Logger LOG = System.getLogger(HangingTransactions.class.getName());

    /** Longer than any coordinator takes to end a transaction that it knows. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    /** A cluster recovery leaves hanging transactions behind, so those of earlier producers are checked this soon. */
    static final Duration AFTER_RECOVERY = Duration.ofSeconds(5);

    /** Queries the transaction coordinators. */
    public interface Coordinators {
        /**
         * The partitions in each producer's open transaction. A producer without one has no partitions, or is absent.
         *
         * @return empty unless every coordinator responded
         */
        Optional<Map<Long, Set<TopicPartition>>> of(Set<Long> producers) throws InterruptedException;
    }

    private record Open(TopicPartition partition, long producerId, long firstOffset) {}

    private final LocalPartitions hosted;
    private final Coordinators coordinators;
    private final long timeout;
    private final LongPredicate isFromBeforeRecovery;
    private final LongSupplier nanos;
    private final Map<Open, Long> seen = new HashMap<>();

    /**
     * The transactions that no coordinator knew in the last check. One check is not enough, because a transaction may have ended during the
     * query.
     */
    private Set<Open> suspected = Set.of();

    /**
     * Checks this broker's partitions.
     *
     * @param longest the maximum transaction timeout
     * @param isFromBeforeRecovery whether a producer ID was issued before the cluster's last recovery
     * @param nanos a monotonic clock
     */
    public HangingTransactions(
            LocalPartitions hosted,
            Coordinators coordinators,
            Duration longest,
            LongPredicate isFromBeforeRecovery,
            LongSupplier nanos) {
        this.isFromBeforeRecovery = isFromBeforeRecovery;
        this.hosted = hosted;
        this.coordinators = coordinators;
        this.timeout = longest.plus(GRACE).toNanos();
        this.nanos = nanos;
    }

    /** Runs one check. A transaction is aborted the second time that it is found hanging. */
    public void look() throws InterruptedException {
        Map<Open, Producer> old = findOld();
        if (old.isEmpty()) {
            return;
        }
        Set<Long> producers = old.keySet().stream().map(Open::producerId).collect(Collectors.toSet());
        Optional<Map<Long, Set<TopicPartition>>> known = coordinators.of(producers);
        if (known.isEmpty()) {
            return;
        }
        Set<Open> unknown = old.keySet().stream()
                .filter(open ->
                        !known.get().getOrDefault(open.producerId(), Set.of()).contains(open.partition()))
                .collect(Collectors.toSet());
        old.forEach((open, by) -> {
            if (unknown.contains(open) && suspected.contains(open)) {
                abort(open, by);
            }
        });
        suspected = unknown;
    }

    /** The age counts from when this broker first saw the transaction as leader, because client clocks may be wrong. */
    private Map<Open, Producer> findOld() {
        Map<Open, Producer> open = new HashMap<>();
        hosted.all().forEach(hosting -> {
            // A mirrored transaction's coordinator is on the source cluster.
            if (hosting instanceof TopicLog partition
                    && partition.replica().isLeader()
                    && !partition.copy().isReadOnly()) {
                partition
                        .openTransactions()
                        .forEach(p -> open.put(new Open(partition.name(), p.id(), p.transactionStart()), p));
            }
        });
        long now = nanos.getAsLong();
        seen.keySet().retainAll(open.keySet());
        open.keySet().removeIf(each -> now - seen.computeIfAbsent(each, _ -> now) < timeoutFor(each));
        return open;
    }

    private long timeoutFor(Open open) {
        return isFromBeforeRecovery.test(open.producerId()) ? AFTER_RECOVERY.toNanos() : timeout;
    }

    private void abort(Open open, Producer producer) {
        Optional<? extends LocalPartition> partition = hosted.find(
                        open.partition().topic(), open.partition().partition())
                .filter(hosting -> isStillOpen(hosting, open));
        if (partition.isEmpty()) {
            return;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "{0}: aborting the hanging transaction that producer {1} started at offset {2}, because no coordinator knows about it",
                open.partition(),
                Long.toString(open.producerId()),
                Long.toString(open.firstOffset()));
        TransactionMarker marker = new TransactionMarker(producer.id(), producer.epoch(), false, 0, 0);
        var _ = partition.get().endTransaction(marker);
    }

    /** The marker ends whichever transaction is open, and the query may have taken a long time. */
    private static boolean isStillOpen(LocalPartition hosting, Open open) {
        return hosting instanceof TopicLog partition
                && partition.openTransactions().stream()
                        .anyMatch(p -> p.id() == open.producerId() && p.transactionStart() == open.firstOffset());
    }
}
