package io.gokafka.broker.feature.transaction;

import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.coordinator.Coordinator;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.coordinator.Decider;
import io.gokafka.broker.state.StateOperations;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.HoldCommits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Coordinates the transactions in one partition of {@code __transaction_state} by driving the decisions of this package. Every replica has
 * one, but only the leader's is active.
 *
 * <p>Lifecycle: a new leader resends all markers that may be missing, and restarts the timeouts of open transactions.
 *
 * <p>Threading: thread-safe and non-blocking. Decisions for one producer are serialized.
 *
 * <p>Errors: futures fail with {@link RequestException}, as documented on each request. Any may fail with {@code NOT_COORDINATOR} (another
 * broker leads, and nothing was done), and a write also with {@code INDETERMINATE} if leadership was lost midway. Every request is safe to
 * retry. Before failing with {@code CONCURRENT_TRANSACTIONS}, a request waits up to 100 ms for the previous transaction to end.
 */
public final class TransactionCoordinator implements Coordinator {
    private static final CoordinatorErrors ERRORS = new CoordinatorErrors(
            "this broker is not the producer's transaction coordinator: look up the coordinator first");

    /** How long a request waits for the previous transaction to end. After that, clients retry. */
    private static final Duration TIMEOUT = Duration.ofMillis(100);

    private final StateOperations<TransactionsState> operations;
    private final TransactionSettings settings;
    private final CoordinatorClock clock;
    private final LongPredicate isFromBeforeRecovery;
    private final MarkerTracker tracker;
    private final ProducerWriter writer;
    private final JoinDecisions joining;
    private final JoinQueue joins = new JoinQueue(this::decide);
    private final TransactionMaintenance upkeep;
    private final CommitHold hold = new CommitHold();
    private final LongSupplier leading;

    /**
     * Creates the coordinator of one partition.
     *
     * @param leading the term in which this replica is the leader, or 0
     */
    public TransactionCoordinator(
            StateOperations<TransactionsState> operations, TransactionServices services, LongSupplier leading) {
        this.operations = operations;
        this.leading = leading;
        this.settings = services.settings();
        this.clock = services.clock();
        this.isFromBeforeRecovery = services.isFromBeforeRecovery();
        this.tracker = new MarkerTracker(services.markers(), services.topics(), leading);
        this.writer = new ProducerWriter(new Decider<>(operations), tracker, settings.maxIds(), RequestContext.LOCAL);
        this.joining = new JoinDecisions(services.topics());
        this.upkeep = new TransactionMaintenance(operations, tracker, settings, clock, leading);
    }

    /**
     * Gives a producer its ID and epoch.
     *
     * @param newId allocates an unused producer ID
     */
    public CompletableFuture<InitProducer.Result> init(
            InitProducer.Transactional request, RequestContext caller, Supplier<CompletableFuture<Long>> newId) {
        return ERRORS.translate(() -> {
            RequestChecks.check(request, settings.maxTimeout());
            return retryWhileBusy(
                            request.id(),
                            () -> writer.forClient(caller)
                                    .decide(
                                            request.id(),
                                            (producer, fresh) -> InitDecisions.decide(
                                                    producer, request, fresh, isFromBeforeRecovery, now()),
                                            newId)
                                    .thenApply(identity -> identity.orElseThrow(TransactionCoordinator::abortedFirst)))
                    .thenApply(identity -> new InitProducer.Result(identity.id(), identity.epoch()));
        });
    }

    /** Adds partitions to a transaction, or verifies that they are in it. */
    public CompletableFuture<JoinTransaction.Result> join(JoinTransaction request) {
        return ERRORS.translate(() -> {
            RequestChecks.check(request);
            return request.verifyOnly() || request.group().isPresent() ? decide(request) : joins.add(request);
        });
    }

    private CompletableFuture<JoinTransaction.Result> decide(JoinTransaction request) {
        return retryWhileBusy(
                request.transactionalId(),
                () -> writer.decide(
                        request.transactionalId(),
                        (producer, _) -> joining.decide(producer, request, now()),
                        TransactionCoordinator::noId));
    }

    /**
     * Ends a transaction.
     *
     * @param newId allocates an unused producer ID
     */
    public CompletableFuture<EndTransaction.Result> end(
            EndTransaction request, Supplier<CompletableFuture<Long>> newId) {
        return ERRORS.translate(() -> {
            RequestChecks.checkId(request.transactionalId());
            Supplier<CompletableFuture<EndTransaction.Result>> decide = () -> writer.decide(
                    request.transactionalId(),
                    (producer, fresh) -> EndDecisions.decide(producer, request, fresh, now()),
                    newId);
            return retryWhileBusy(request.transactionalId(), request.commits() ? () -> hold.pass(decide) : decide);
        });
    }

    /** See {@link HoldCommits}. The hold ends by itself after a few seconds. */
    // The nested future lets the wait for markers begin on the state's thread.
    @SuppressWarnings("FutureReturnValueIgnored")
    CompletableFuture<HoldCommits.Result> hold(HoldCommits request) {
        return ERRORS.translate(() -> request.releases()
                ? operations.readConfirmed(this::commits).whenComplete((_, _) -> hold.end(request.id()))
                : hold.begin(request.id())
                        .thenCompose(_ -> operations.readConfirmed(this::afterMarkers))
                        .thenCompose(response -> response));
    }

    private HoldCommits.Result commits(TransactionsState state) {
        return new HoldCommits.Result(leading.getAsLong(), state.commits());
    }

    private CompletableFuture<HoldCommits.Result> afterMarkers(TransactionsState state) {
        HoldCommits.Result commits = commits(state);
        List<TransactionalProducer> committing = state.open().stream()
                .filter(producer -> producer.state() == TransactionState.COMMITTING)
                .toList();
        return CompletableFuture.allOf(committing.stream()
                        .map(producer -> tracker.await(producer, CommitHold.MAX_HOLD.toNanos()))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                    if (commits.term() == 0 || !committing.stream().allMatch(tracker::areMarkersWritten)) {
                        throw new RequestException(
                                ErrorCode.UNAVAILABLE,
                                "a partition has not yet accepted the marker of a committed transaction");
                    }
                    return commits;
                });
    }

    /** Describes a producer and its last transaction. */
    public CompletableFuture<DescribeTransaction.Result> describe(DescribeTransaction request) {
        return ERRORS.translate(() -> operations.readConfirmed(state -> state.producer(request.transactionalId())
                .map(tracker::seen)
                .map(TransactionCoordinator::describe)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TRANSACTIONAL_ID,
                        "transactional ID '" + Printable.text(request.transactionalId()) + "' does not exist"))));
    }

    /**
     * Lists this partition's producers. Fails with {@code NOT_COORDINATOR} if another broker is the leader, or this one is not ready yet.
     */
    public CompletableFuture<List<ListTransactions.Transaction>> list() {
        return ERRORS.translate(() -> operations.readConfirmed(state -> state.producers().stream()
                .map(tracker::seen)
                .map(p -> new ListTransactions.Transaction(
                        p.transactionalId(), p.identity().id(), p.state(), p.openSince()))
                .toList()));
    }

    /**
     * Resends markers that may be missing, aborts timed-out transactions and expires unused IDs. Does nothing on a follower, or while the
     * previous tick is still running.
     *
     * @return a future that never fails
     */
    @Override
    public CompletableFuture<Void> tick() {
        return upkeep.run();
    }

    private long now() {
        return clock.millis();
    }

    private static DescribeTransaction.Result describe(TransactionalProducer producer) {
        return new DescribeTransaction.Result(
                producer.identity(),
                producer.state(),
                Duration.ofMillis(producer.timeoutMillis()),
                producer.openSince(),
                List.copyOf(producer.partitions().keySet()));
    }

    /** Retries a request for up to {@link #TIMEOUT} while the previous transaction is ending. */
    private <T> CompletableFuture<T> retryWhileBusy(String id, Supplier<CompletableFuture<T>> request) {
        return retryWhileBusy(id, request, clock.deadline(TIMEOUT));
    }

    private <T> CompletableFuture<T> retryWhileBusy(String id, Supplier<CompletableFuture<T>> request, long deadline) {
        return request.get().exceptionallyCompose(fault -> {
            long left = deadline - clock.nanos().getAsLong();
            return CoordinatorErrors.hasCode(fault, ErrorCode.CONCURRENT_TRANSACTIONS) && left > 0
                    ? awaitEnd(id, left).thenCompose(_ -> retryWhileBusy(id, request, deadline))
                    : CompletableFuture.failedFuture(fault);
        });
    }

    private CompletableFuture<Void> awaitEnd(String id, long nanos) {
        return operations
                .readUnconfirmed(state -> state.producer(id).map(producer -> tracker.await(producer, nanos)))
                .thenCompose(end -> end.orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private static RequestException abortedFirst() {
        return new RequestException(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                "a transaction left open by a previous instance of the producer is being aborted; try again");
    }

    private static CompletableFuture<Long> noId() {
        return CompletableFuture.failedFuture(
                new IllegalStateException("this operation must not allocate a producer ID"));
    }
}
