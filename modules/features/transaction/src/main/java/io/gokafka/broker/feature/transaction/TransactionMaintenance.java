package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.LeaderTask;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateOperations;
import io.gokafka.broker.text.Printable;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A transaction coordinator's periodic work: sends markers that partitions may have missed, aborts timed-out transactions and expires
 * unused transactional IDs.
 *
 * <p>Threading: any thread may call {@link #run}. Non-final fields are confined to the state's thread.
 */
final class TransactionMaintenance {
    private static final System.Logger LOG = System.getLogger(TransactionMaintenance.class.getName());

    /** How long after its last marker a transaction is stored as complete, unless the producer's next transaction does that first. */
    private static final Duration STORED_AFTER = Duration.ofSeconds(1);

    private static final Duration EXPIRATION_CHECK = Duration.ofSeconds(30);

    /** Keeps a mass expiration from delaying requests. */
    private static final int MAX_EXPIRED = 1_000;

    private final StateOperations<TransactionsState> operations;
    private final MarkerTracker tracker;
    private final TransactionSettings settings;
    private final CoordinatorClock clock;
    private final LongSupplier leading;
    private final LeaderTask task;
    private final Map<String, Deadline> deadlines = new HashMap<>();
    private long term;
    private long nextExpirationCheck;

    /** When a transaction times out, on the monotonic clock. */
    private record Deadline(long number, long nanos) {}

    TransactionMaintenance(
            StateOperations<TransactionsState> operations,
            MarkerTracker tracker,
            TransactionSettings settings,
            CoordinatorClock clock,
            LongSupplier leading) {
        this.operations = operations;
        this.tracker = tracker;
        this.settings = settings;
        this.clock = clock;
        this.leading = leading;
        this.task = new LeaderTask(operations, this::findAndChange, TransactionMaintenance::report);
        this.nextExpirationCheck = clock.nanos().getAsLong();
    }

    /** Runs once. The returned future never fails. */
    CompletableFuture<Void> run() {
        return task.run();
    }

    private CompletableFuture<Void> findAndChange() {
        return operations
                .readUnconfirmed(this::dueChanges)
                .thenCompose(changes -> CompletableFuture.allOf(changes.stream()
                        .map(change -> operations.decide(change.producer.transactionalId(), change::decide))
                        .toArray(CompletableFuture<?>[]::new)));
    }

    /** The state machine and the replica have already logged any bug or storage failure. */
    private static void report(Throwable cause) {
        LOG.log(Level.DEBUG, "Transaction maintenance failed and will be retried: {0}", cause.toString());
    }

    /**
     * A change that only applies if the producer is unchanged since it was read.
     *
     * @param becomes its new state, or empty to remove it
     */
    private record Change(TransactionalProducer producer, Optional<TransactionalProducer> becomes) {
        Decision<Boolean> decide(TransactionsState now) {
            if (now.producer(producer.transactionalId())
                    .filter(producer::equals)
                    .isEmpty()) {
                return Decision.unchanged(false);
            }
            return new Decision<>(
                    List.of(becomes.map(ProducerCodec::encode)
                            .orElseGet(() -> ProducerCodec.removal(producer.transactionalId()))),
                    true);
        }
    }

    /** Call on the state's thread. */
    private List<Change> dueChanges(TransactionsState state) {
        if (term != leading.getAsLong()) {
            term = leading.getAsLong();
            deadlines.clear();
        }
        long now = clock.millis();
        List<Change> changes = new ArrayList<>();
        for (TransactionalProducer producer : state.open()) {
            if (producer.state() == TransactionState.ONGOING) {
                if (isOverdue(producer)) {
                    LOG.log(
                            Level.INFO,
                            "Aborting the transaction of producer {0}: it exceeded its timeout of {1} ms",
                            Printable.text(producer.transactionalId()),
                            Long.toString(producer.timeoutMillis()));
                    changes.add(new Change(producer, Optional.of(EndDecisions.fence(producer, true, now))));
                }
            } else if (!tracker.areMarkersWritten(producer)) {
                var _ = tracker.sendMarkers(producer);
            } else if (Math.abs(now - producer.lastUse()) >= STORED_AFTER.toMillis()) {
                changes.add(new Change(producer, Optional.of(producer.ended())));
            }
        }
        deadlines
                .keySet()
                .removeIf(id -> state.producer(id)
                        .filter(p -> p.state() == TransactionState.ONGOING)
                        .isEmpty());
        tracker.forgetStored(state);
        expire(state, changes);
        return changes;
    }

    private boolean isOverdue(TransactionalProducer producer) {
        long now = clock.nanos().getAsLong();
        Deadline deadline = deadlines.compute(
                producer.transactionalId(),
                (_, last) -> last != null && last.number == producer.number()
                        ? last
                        : new Deadline(
                                producer.number(),
                                now
                                        + Duration.ofMillis(producer.timeoutMillis())
                                                .toNanos()));
        return now - deadline.nanos >= 0;
    }

    private void expire(TransactionsState state, List<Change> changes) {
        if (!clock.isPast(nextExpirationCheck)) {
            return;
        }
        nextExpirationCheck = clock.deadline(EXPIRATION_CHECK);
        state.producers().stream()
                .filter(p -> !p.isOpen() && clock.isUnusedFor(settings.expiration(), p.lastUse()))
                .limit(MAX_EXPIRED)
                .forEach(p -> changes.add(new Change(p, Optional.empty())));
    }
}
