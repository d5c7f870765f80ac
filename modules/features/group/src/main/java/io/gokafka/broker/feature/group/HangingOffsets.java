package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.contract.TransactionOutcomes;
import io.gokafka.broker.feature.contract.TransactionOutcomes.Fate;
import io.gokafka.broker.feature.contract.TransactionOutcomes.Transaction;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Resolves pending offsets whose marker will never arrive, which would block consumers that ask for stable offsets forever. This happens
 * when a transaction coordinator loses its state, and in data from early releases, which could acknowledge a marker without applying it.
 *
 * <p>The offsets take effect only if the coordinator confirms that their transaction was committed.
 *
 * <p>Threading: single-threaded; blocks.
 */
public final class HangingOffsets {

    private static final System.Logger LOG = System.getLogger(HangingOffsets.class.getName());

    /** The first query comes early, because a coordinator forgets the outcome once the producer moves on. */
    private static final Duration FIRST_QUERY = Duration.ofSeconds(5);

    /** Each query makes all brokers list their producers. */
    private static final Duration NEXT_QUERY = Duration.ofSeconds(30);

    private record Found(GroupCoordinator coordinator, TransactionOffsets waiting) {
        Transaction transaction() {
            return waiting.transaction();
        }
    }

    private final CoordinatorRuntime<GroupCoordinator> groups;
    private final TransactionOutcomes coordinators;
    private final LongSupplier nanos;

    /** When to query each transaction, on the monotonic clock. */
    private final Map<Transaction, Long> due = new HashMap<>();

    /**
     * Checks the partitions of {@code __consumer_offsets} that this broker leads.
     *
     * @param nanos a monotonic clock
     */
    public HangingOffsets(
            CoordinatorRuntime<GroupCoordinator> groups, TransactionOutcomes coordinators, LongSupplier nanos) {
        this.groups = groups;
        this.coordinators = coordinators;
        this.nanos = nanos;
    }

    /** Runs one check. Sends no requests unless offsets have been pending since an earlier check. */
    public void check() throws InterruptedException {
        List<Found> late = late(find());
        if (late.isEmpty()) {
            return;
        }
        Map<Transaction, Set<TopicPartition>> asked = new HashMap<>();
        late.forEach(found ->
                asked.computeIfAbsent(found.transaction(), _ -> new HashSet<>()).add(found.coordinator.partition()));
        long next = nanos.getAsLong() + NEXT_QUERY.toNanos();
        asked.keySet().forEach(transaction -> due.put(transaction, next));
        Map<Transaction, Fate> fates = coordinators.fates(asked).orElse(Map.of());
        for (Found found : late) {
            Fate fate = fates.getOrDefault(found.transaction(), Fate.OPEN);
            if (fate != Fate.OPEN) {
                end(found, fate);
            }
        }
    }

    private List<Found> find() throws InterruptedException {
        List<Found> all = new ArrayList<>();
        for (GroupCoordinator coordinator : groups.leading()) {
            waitingIn(coordinator).forEach(waiting -> all.add(new Found(coordinator, waiting)));
        }
        return all;
    }

    private static List<TransactionOffsets> waitingIn(GroupCoordinator coordinator) throws InterruptedException {
        try {
            return coordinator.pendingOffsets().get();
        } catch (ExecutionException e) {
            return List.of(); // the replica is closed or overloaded, so this check skips it
        }
    }

    private List<Found> late(List<Found> all) {
        long now = nanos.getAsLong();
        due.keySet().retainAll(all.stream().map(Found::transaction).collect(Collectors.toSet()));
        return all.stream()
                .filter(found -> now - due.computeIfAbsent(found.transaction(), _ -> now + FIRST_QUERY.toNanos()) >= 0)
                .toList();
    }

    /** The marker carries the transaction's number, so it cannot end a later transaction, and has no effect after the real marker. */
    private static void end(Found found, Fate fate) throws InterruptedException {
        Transaction transaction = found.transaction();
        if (waitingIn(found.coordinator).stream()
                .noneMatch(now -> now.transaction().equals(transaction))) {
            return; // the real marker arrived during the query
        }
        TransactionMarker marker = new TransactionMarker(
                transaction.producerId(), transaction.producerEpoch(), fate == Fate.COMMITTED, 0, transaction.number());
        try {
            found.coordinator.endTransaction(marker).get();
            report(found, fate);
        } catch (ExecutionException e) {
            LOG.log(
                    Level.DEBUG,
                    "{0}: cannot resolve hanging offsets yet: {1}",
                    found.coordinator.partition(),
                    e.getCause());
        }
    }

    private static void report(Found found, Fate fate) {
        if (fate == Fate.FORGOTTEN) {
            for (TransactionOffsets.Offset each : found.waiting.offsets()) {
                LOG.log(Level.WARNING, TransactionOffsets.dropped(each.group(), each.partition(), each.offset()));
            }
        } else {
            LOG.log(
                    Level.INFO,
                    "{0}: hanging offsets of producer {1} missed their transaction marker and are now {2}",
                    found.coordinator.partition(),
                    Long.toString(found.transaction().producerId()),
                    fate == Fate.COMMITTED ? "committed" : "aborted");
        }
    }
}
