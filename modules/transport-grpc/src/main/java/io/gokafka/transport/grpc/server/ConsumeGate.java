package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.Failure;
import io.grpc.stub.CallStreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Where a stream's thread waits, either for the client to read or for the broker to respond. Closing the gate ends both waits.
 *
 * <p>Thread-safe.
 */
final class ConsumeGate {
    /** An active client reads a message in less time than this. */
    private static final int MOMENT_MILLIS = 100;

    private final CallStreamObserver<?> call;
    private @Nullable Failure closed;
    private Future<?> pending = CompletableFuture.completedFuture(null);

    ConsumeGate(CallStreamObserver<?> call) {
        this.call = call;
    }

    /** Blocks until the client is ready for more. Throws if the gate is closed. */
    synchronized void awaitReady() throws InterruptedException {
        while (closed == null && !call.isReady()) {
            wait();
        }
        failIfClosed();
    }

    /** Like {@link #awaitReady}, but returns false if the client stalls briefly while there is a reason not to wait. */
    synchronized boolean awaitReadyUnless(BooleanSupplier reason) throws InterruptedException {
        while (closed == null && !call.isReady()) {
            wait(MOMENT_MILLIS);
            if (!call.isReady() && reason.getAsBoolean()) {
                return false;
            }
        }
        failIfClosed();
        return true;
    }

    /** Signals that the client may be ready for more. */
    synchronized void wake() {
        notifyAll();
    }

    /** Registers the response that the stream's thread is about to wait for. */
    synchronized void waitingFor(Future<?> answer) {
        pending = answer;
        if (closed != null) {
            answer.cancel(true);
        }
    }

    /** Ends the stream with a failure. */
    void close(Failure reason) {
        Future<?> waiting;
        synchronized (this) {
            closed = reason;
            waiting = pending;
            notifyAll();
        }
        waiting.cancel(true);
    }

    synchronized void failIfClosed() {
        if (closed != null) {
            throw closed.toException();
        }
    }
}
