package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One consume stream, which polls the broker on its own thread and splits the results into messages.
 *
 * <p>It polls only after the client has read the last message, so a slow client costs one message of memory and holds no slice open. Any
 * other data already read is kept until the memory is needed elsewhere. Only this thread sends; gRPC's threads just wake it.
 */
final class ConsumeCall implements Runnable {
    private final ConsumePlan plan;
    private final ServerCallStreamObserver<ConsumeResponse> call;
    private final Requests broker;
    private final RequestContext caller;
    private final Limits limits;
    private final Drain drain;
    private final ConsumeGate gate;

    ConsumeCall(
            ConsumePlan plan,
            ServerCallStreamObserver<ConsumeResponse> call,
            Requests broker,
            RequestContext caller,
            Limits limits,
            Drain drain) {
        this.plan = plan;
        this.call = call;
        this.broker = broker;
        this.caller = caller;
        this.limits = limits;
        this.drain = drain;
        gate = new ConsumeGate(call);
        call.setOnReadyHandler(gate::wake);
        call.setOnCancelHandler(
                () -> gate.close(Failure.of(ErrorCode.UNAVAILABLE, "the client disconnected or canceled the call")));
    }

    @Override
    public void run() {
        Runnable stop = () -> gate.close(Drain.FAILURE);
        drain.onBegin(stop);
        try {
            follow(start());
            call.onCompleted();
        } catch (InterruptedException | RuntimeException e) {
            if (!call.isCancelled()) { // otherwise nobody is listening, and the server may already be gone
                call.onError(Failures.toStatus(Responses.failure(e)));
            }
        } finally {
            drain.forget(stop);
        }
    }

    private long start() throws InterruptedException {
        Optional<ListOffsets> query = plan.query();
        return query.isEmpty() ? plan.offset() : ask(query.get()).offset();
    }

    private void follow(long start) throws InterruptedException {
        ConsumePosition position = new ConsumePosition(start, plan);
        gate.awaitReady();
        do {
            advance(position);
        } while (!position.isAtEnd());
    }

    /** Returns once the client has read everything sent. Until then, only those messages hold memory. */
    private void advance(ConsumePosition position) throws InterruptedException {
        try (ConsumeOutbox outbox = new ConsumeOutbox(call, gate, limits, plan.maxBytes())) {
            poll(position, outbox);
            gate.awaitReady();
        }
    }

    /** A separate method, so that no local variable retains the data while we wait for the client. */
    private void poll(ConsumePosition position, ConsumeOutbox outbox) throws InterruptedException {
        Fetch.Result polled = ask(plan.fetch(position.offset()));
        try (ConsumeRead read = ConsumeRead.of(polled, limits.reads(), position.decompressionBytes())) {
            position.advance(read, outbox);
        }
    }

    /** Submits a request to the broker, and cancels it if the stream ends. */
    private <R extends Response> R ask(Request<R> request) throws InterruptedException {
        CompletableFuture<R> answer = broker.submit(request, caller);
        gate.waitingFor(answer);
        try {
            return Responses.await(answer);
        } catch (RequestException e) {
            gate.failIfClosed(); // report why the stream ended, rather than the cancellation
            throw e;
        }
    }
}
