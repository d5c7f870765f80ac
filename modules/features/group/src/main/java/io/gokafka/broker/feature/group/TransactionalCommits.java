package io.gokafka.broker.feature.group;

import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.feature.group.CommitsInFlight.Commit;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.state.StateOperations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Transactional offset commits (KIP-98, KIP-447). Offsets are stored only after the transaction coordinator has confirmed that this
 * partition is part of the transaction, which guarantees a marker that applies or drops them.
 *
 * <p>Threading: thread-safe and non-blocking.
 */
final class TransactionalCommits {
    /** The maximum number of verifications per commit. One is repeated if a transaction of the producer has ended in the meantime. */
    private static final int MAX_VERIFICATIONS = 3;

    private final GroupWriter writer;
    private final StateOperations<GroupsState> operations;
    private final OffsetDecisions offsets;
    private final Transactions transactions;
    private final CoordinatorClock clock;
    private final CommitsInFlight inFlight = new CommitsInFlight();

    TransactionalCommits(
            GroupWriter writer, OffsetDecisions offsets, Transactions transactions, CoordinatorClock clock) {
        this.writer = writer;
        this.operations = writer.operations();
        this.offsets = offsets;
        this.transactions = transactions;
        this.clock = clock;
    }

    /**
     * Stores offsets as pending until the transaction ends. Fails like {@link GroupCoordinator#commit}, or with the transaction
     * coordinator's error.
     */
    CompletableFuture<CommitOffsets.Result> commit(
            CommitOffsets request, CommitOffsets.InTransaction in, RequestContext caller) {
        return commit(request, in, caller, MAX_VERIFICATIONS);
    }

    private CompletableFuture<CommitOffsets.Result> commit(
            CommitOffsets request, CommitOffsets.InTransaction in, RequestContext caller, int attempts) {
        if (!operations.isLeaderReady()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        if (attempts == 0) {
            return CompletableFuture.failedFuture(new RequestException(
                    ErrorCode.CONCURRENT_TRANSACTIONS,
                    "transactions of " + in.transaction().transactionalId() + " are still completing; try again"));
        }
        Commit commit = inFlight.begin(in.producer().id(), request.group());
        return ask(in).thenCompose(transaction -> writer.forClient(caller)
                        .decide(
                                request.group(),
                                group -> commit.isInvalidated(transaction)
                                        ? Outcome.unchanged(Optional.<CommitOffsets.Result>empty())
                                        : offsets.commit(group, request, clock.millis(), in.producer(), transaction)))
                .whenComplete((_, _) -> inFlight.close(commit))
                .thenCompose(result -> result.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> commit(request, in, caller, attempts - 1)));
    }

    /** The client must not mistake a move of the transaction coordinator for a move of the group coordinator. */
    private CompletableFuture<Long> ask(CommitOffsets.InTransaction in) {
        return CompletableFuture.completedFuture(in.producer())
                .thenCompose(
                        producer -> transactions.check().check(in.transaction(), producer, transactions.partition()))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        CoordinatorErrors.cause(failure) instanceof RequestException rejected
                                        && isElsewhere(rejected.code())
                                ? new RequestException(
                                        ErrorCode.UNAVAILABLE,
                                        rejected.failure().message())
                                : failure));
    }

    private static boolean isElsewhere(ErrorCode code) {
        return code == ErrorCode.NOT_COORDINATOR || code == ErrorCode.NOT_LEADER || code == ErrorCode.NO_LEADER;
    }

    /**
     * Ends a transaction in all groups that have pending offsets in it. Idempotent.
     *
     * @return a future that completes once readers see the outcome. It can be retried after {@code NOT_LEADER} or {@code INDETERMINATE}
     */
    CompletableFuture<Void> end(TransactionMarker marker) {
        // Check in-flight commits before the state, so that a commit decided in between shows up in one of them.
        Set<String> underWay = inFlight.end(marker.producerId(), marker.number());
        return operations
                .readUnconfirmed(state -> waitingForCurrent(marker, state))
                .thenCompose(waiting -> {
                    waiting.addAll(underWay);
                    return end(waiting, marker);
                });
    }

    /** Ends the transaction in the given groups, and then in any others that the confirmed state shows. */
    private CompletableFuture<Void> end(Set<String> groups, TransactionMarker marker) {
        List<CompletableFuture<Boolean>> ends = groups.stream()
                .map(name -> writer.decide(name, group -> end(group, marker)))
                .toList();
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> stillWaitingFor(marker, ends.stream().anyMatch(CompletableFuture::join)))
                .thenCompose(left -> left.isEmpty() ? CompletableFuture.completedFuture(null) : end(left, marker));
    }

    /**
     * The groups that are waiting for a marker, according to a state that includes everything committed before it arrived.
     *
     * @param hasCommitted whether a record for the marker was committed and replayed here, which confirms the state without another round
     *     trip
     */
    private CompletableFuture<Set<String>> stillWaitingFor(TransactionMarker marker, boolean hasCommitted) {
        return hasCommitted
                ? operations.readUnconfirmed(state -> waitingFor(marker, state))
                : operations.readConfirmed(state -> waitingFor(marker, state));
    }

    /** A client's marker has no number. If it leaves all of its producer's offsets pending, its epoch is stale. */
    private static Set<String> waitingForCurrent(TransactionMarker marker, GroupsState state) {
        Set<String> waiting = waitingFor(marker, state);
        if (marker.number() == 0
                && waiting.isEmpty()
                && !state.groupsPendingFor(marker.producerId()).isEmpty()) {
            throw new RequestException(
                    ErrorCode.PRODUCER_FENCED,
                    "producer " + marker.producerId() + " is fenced: its current epoch is higher than "
                            + marker.producerEpoch());
        }
        return waiting;
    }

    private static Set<String> waitingFor(TransactionMarker marker, GroupsState state) {
        return state.groupsPendingFor(marker.producerId()).stream()
                .filter(name -> OffsetDecisions.end(state.group(name), marker).response())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Outcome<Boolean> end(Group group, TransactionMarker marker) {
        Outcome<Boolean> outcome = OffsetDecisions.end(group, marker);
        if (outcome.response()) {
            LateTransactions.reportDropped(group, marker);
        }
        return RepeatedOffsets.withEnd(group, marker.producerId(), outcome);
    }

    /** Call after a leadership change. */
    void onLeadership() {
        inFlight.invalidateAll();
    }

    private static RequestException notLeader() {
        return new RequestException(ErrorCode.NOT_LEADER, "this replica is not the leader");
    }
}
