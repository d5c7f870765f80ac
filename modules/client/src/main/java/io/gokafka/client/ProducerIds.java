package io.gokafka.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Obtains an idempotent producer's identities. All of its partitions start with the same one, since sequence numbers and epochs are counted
 * per partition. A partition that runs out of epochs, or is fenced, gets its own.
 *
 * <p><b>Failures.</b> Methods throw {@link RequestException}, and can be called again if it is retriable.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
final class ProducerIds {
    private final Caller caller;
    private final Duration timeout;
    private final Object lock = new Object();
    private @Nullable CompletableFuture<InitProducer.Result> shared;

    /** @param timeout the timeout for each request for an identity */
    ProducerIds(Caller caller, Duration timeout) {
        this.caller = caller;
        this.timeout = timeout;
    }

    /** Uses a transactional producer's identity, which only its coordinator can assign. */
    static ProducerIds of(Caller caller, ProducerIdentity producer) {
        ProducerIds ids = new ProducerIds(caller, Duration.ZERO);
        ids.shared = CompletableFuture.completedFuture(new InitProducer.Result(producer.id(), producer.epoch()));
        return ids;
    }

    /** The identity that all partitions start with. */
    InitProducer.Result shared() {
        return Blocking.await(sharedFuture(), "a producer ID");
    }

    /** A new, unused identity. */
    InitProducer.Result fresh() {
        try {
            return caller.ask(new InitProducer(), Deadline.in(timeout));
        } catch (OperationTimeoutException e) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "failed to obtain a producer ID: " + e.getMessage());
        }
    }

    /** Requested on a separate thread, so that all partitions can wait for it concurrently. */
    private CompletableFuture<InitProducer.Result> sharedFuture() {
        synchronized (lock) {
            if (shared == null || shared.isCompletedExceptionally()) {
                shared = CompletableFuture.supplyAsync(this::fresh, Thread::startVirtualThread);
            }
            return shared;
        }
    }
}
