package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * Queries transaction coordinators on this or another broker, retrying for two seconds while there is none.
 *
 * <p>Threading: thread-safe and non-blocking.
 */
public final class TransactionVerifier implements TransactionCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final BrokerId self;
    private final CoordinatorRuntime<TransactionCoordinator> coordinators;
    private final Peers peers;

    /** Creates a broker's only instance. */
    public TransactionVerifier(BrokerId self, CoordinatorRuntime<TransactionCoordinator> coordinators, Peers peers) {
        this.self = self;
        this.coordinators = coordinators;
        this.peers = peers;
    }

    @Override
    public CompletableFuture<Long> check(
            TransactionRef transaction, ProducerIdentity producer, TopicPartition partition) {
        JoinTransaction request = new JoinTransaction(
                transaction.transactionalId(), producer, List.of(partition), Optional.empty(), !transaction.joins());
        Optional<TransactionCoordinator> here = coordinators.find(transaction.transactionalId());
        CompletableFuture<JoinTransaction.Result> response = here.isEmpty()
                ? search(request)
                : here.get()
                        .join(request)
                        .exceptionallyCompose(fault ->
                                isWrongCoordinator(fault) ? search(request) : CompletableFuture.failedFuture(fault));
        return response.thenApply(result -> numberOf(result, partition));
    }

    private static long numberOf(JoinTransaction.Result result, TopicPartition partition) {
        Failure failure = result.failures().get(partition);
        if (failure == null) {
            return result.number();
        }
        // The caller leads the partition, so the coordinator just has not learned of it yet.
        throw failure.code() == ErrorCode.UNKNOWN_PARTITION
                ? new RequestException(
                        ErrorCode.UNAVAILABLE, "the coordinator does not know about " + partition + " yet; try again")
                : failure.toException();
    }

    private CompletableFuture<JoinTransaction.Result> search(JoinTransaction request) {
        CompletableFuture<JoinTransaction.Result> response = new CompletableFuture<>();
        Thread.ofVirtual().name("transaction-check").start(() -> {
            try {
                response.complete(ask(request));
            } catch (InterruptedException | RuntimeException e) {
                response.completeExceptionally(e);
            }
        });
        return response;
    }

    private JoinTransaction.Result ask(JoinTransaction request) throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                return askOnce(request);
            } catch (RequestException e) {
                if (!isWrongCoordinator(e)) {
                    throw e;
                }
                if (deadline.passed()) {
                    throw new RequestException(
                            ErrorCode.UNAVAILABLE,
                            "the coordinator for producer '" + Printable.text(request.transactionalId())
                                    + "' is temporarily unavailable; try again: " + e.getMessage());
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private JoinTransaction.Result askOnce(JoinTransaction request) throws InterruptedException {
        Optional<TransactionCoordinator> here = coordinators.find(request.transactionalId());
        if (here.isPresent()) {
            try {
                return here.get().join(request).get();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RequestException rejected
                        ? rejected
                        : new CompletionException(e.getCause());
            }
        }
        BrokerId broker = coordinators
                .leaderOf(request.transactionalId())
                .filter(b -> !b.equals(self))
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "its partition has no leader"));
        return peers.askWhile(
                () -> coordinators.leaderOf(request.transactionalId()).equals(Optional.of(broker)),
                broker,
                request,
                ATTEMPT_TIMEOUT);
    }

    /** Whether the queried broker is unreachable or is not the coordinator. */
    private static boolean isWrongCoordinator(Throwable fault) {
        return CoordinatorErrors.cause(fault) instanceof RequestException rejected
                && switch (rejected.code()) {
                    case NOT_COORDINATOR, NO_LEADER, NOT_LEADER, UNAVAILABLE -> true;
                    default -> false;
                };
    }
}
