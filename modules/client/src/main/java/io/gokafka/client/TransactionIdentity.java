package io.gokafka.client;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A transactional producer's identity at its coordinator: an ID, and an epoch that changes with each transaction.
 *
 * <p>Not thread-safe.
 */
final class TransactionIdentity {
    private final TransactionConfig config;
    private final Caller caller;

    /** The identity in the last transaction. */
    private Optional<ProducerIdentity> last = Optional.empty();

    /** The identity for the next transaction, once it is known. */
    private CompletableFuture<ProducerIdentity> next;

    /** Starts fencing earlier instances in the background. */
    TransactionIdentity(TransactionConfig config, Caller caller) {
        this.config = config;
        this.caller = caller;
        this.next = ask();
    }

    /**
     * The identity for the next transaction, waiting until it is known.
     *
     * @throws ProducerFencedException if a newer instance has taken over
     */
    CommitOffsets.InTransaction next() {
        if (next.isCompletedExceptionally()) {
            next = ask();
        }
        ProducerIdentity identity = answer();
        last = Optional.of(identity);
        return new CommitOffsets.InTransaction(new TransactionRef(config.transactionalId(), true), identity);
    }

    /** Ends the last transaction, and throws like {@link Caller}. */
    void end(boolean commits, Deadline deadline) {
        EndTransaction request = new EndTransaction(config.transactionalId(), last.orElseThrow(), commits, true);
        EndTransaction.Result ended = caller.ask(request, deadline);
        next = CompletableFuture.completedFuture(ended.producer());
    }

    /** Requests a new epoch in the background, which makes the coordinator abort any open transaction first. */
    void renew() {
        next = ask();
    }

    /** Throws if a newer instance has taken over. Waits until that is known, or turns out to be undeterminable. */
    void checkCurrent() {
        try {
            answer();
        } catch (ProducerFencedException e) {
            throw e;
        } catch (RuntimeException e) {
            return; // the next transaction finds out
        }
    }

    private CompletableFuture<ProducerIdentity> ask() {
        InitProducer request = new InitProducer(
                Optional.of(new InitProducer.Transactional(config.transactionalId(), config.timeout(), last)));
        return CompletableFuture.supplyAsync(
                () -> {
                    InitProducer.Result assigned = caller.ask(request);
                    return new ProducerIdentity(assigned.producerId(), assigned.producerEpoch());
                },
                Thread::startVirtualThread);
    }

    private ProducerIdentity answer() {
        try {
            return next.get();
        } catch (InterruptedException e) {
            throw Blocking.interrupted("the coordinator of producer '" + config.transactionalId() + "'");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestException refused && refused.code() == ErrorCode.PRODUCER_FENCED) {
                throw new ProducerFencedException(
                        "producer '" + config.transactionalId() + "' was fenced by a newer instance", refused);
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        }
    }
}
