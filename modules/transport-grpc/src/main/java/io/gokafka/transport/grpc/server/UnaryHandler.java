package io.gokafka.transport.grpc.server;

import com.google.protobuf.Message;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.common.memory.Reservation;
import io.gokafka.common.port.UnsentResponses;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Mapping;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Handles one type of unary request on the call's own virtual thread, which waits for the response.
 *
 * @param <T> the request type
 * @param <R> the response type
 * @param <Q> the request message
 * @param <A> the response message
 */
final class UnaryHandler<T extends Request<R>, R extends Response, Q extends Message, A extends Message>
        implements ServerCalls.UnaryMethod<Q, A> {
    private static final int SMALL = 4 << 10;

    /** A stopping broker ends its waiting receives itself. One that is about to get jobs may finish, so that they need not be returned. */
    private static final Executor AFTER_GRACE = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);

    private final Mapping<T, R, Q, A> mapping;
    private final Requests broker;
    private final Limits limits;
    private final Drain drain;

    UnaryHandler(Mapping<T, R, Q, A> mapping, Requests broker, Limits limits, Drain drain) {
        this.mapping = mapping;
        this.broker = broker;
        this.limits = limits;
        this.drain = drain;
    }

    @Override
    public void invoke(Q message, StreamObserver<A> observer) {
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) observer;
        call.setOnCancelHandler(() -> {}); // silently drop a response that nobody is waiting for
        try (Reservation _ = limits.requests().reserve(weight(message))) {
            CurrentCall.get().bytes().takenOver();
            if (drain.hasBegun()) {
                throw Drain.FAILURE.toException();
            }
            carryOut(message, call);
        } catch (InterruptedException | RuntimeException e) {
            call.onError(Failures.toStatus(Responses.failure(e)));
        }
    }

    /**
     * Small requests are admitted even when produce requests hold all the memory, because heartbeats and commits must not wait for them.
     */
    private static long weight(Message message) {
        int bytes = message.getSerializedSize();
        return bytes > SMALL ? bytes : 0;
    }

    private T read(Q message) {
        try {
            return mapping.read(message);
        } catch (RuntimeException e) {
            throw Responses.unreadable(e).toException();
        }
    }

    private void carryOut(Q message, ServerCallStreamObserver<A> call) throws InterruptedException {
        RequestContext caller = Callers.current();
        T request = CurrentCall.get().isCostly()
                ? CpuThreads.REQUESTS.call(List.of(caller.session().user()), () -> read(message))
                : read(message);
        CompletableFuture<R> answer = broker.submit(limited(request, message), caller);
        Runnable giveUp = () -> answer.cancel(true);
        Context.CancellationListener gone = _ -> giveUp.run();
        Context context = Context.current();
        context.addListener(gone, Runnable::run);
        Runnable stop = request instanceof ReceiveJobs ? () -> AFTER_GRACE.execute(giveUp) : giveUp;
        if (request instanceof Fetch || request instanceof ShareFetch || request instanceof ReceiveJobs) {
            drain.onBegin(stop); // it may wait for a long time, whereas all other requests finish on their own
        }
        try {
            R response = Responses.await(answer);
            answer(response, call, UnsentResponses.returnOfJobs(broker, request, response, caller));
        } finally {
            context.removeListener(gone);
            drain.forget(stop);
        }
    }

    /** Gives a slow client small responses, because they hold memory until it has read them. */
    @SuppressWarnings("unchecked") // a request is replaced by one of its own type
    private Request<R> limited(T request, Q message) {
        if (request instanceof ReceiveJobs receive && weight(message) > 0 && isRequestMemoryScarce()) {
            // Its settlements would hold the memory that producers need for as long as it waits.
            return (Request<R>) new ReceiveJobs(
                    receive.queue(), receive.maxJobs(), Duration.ZERO, receive.lock(), receive.settlements());
        }
        if (request instanceof ShareFetch fetch) {
            return (Request<R>) fetch.withMaxBytes(ResponsePace.current().limit(limits.answers()));
        }
        return request instanceof Fetch fetch
                ? (Request<R>) fetch.withMaxBytes(ResponsePace.current().limit(limits.answers()))
                : request;
    }

    private boolean isRequestMemoryScarce() {
        return limits.requests().used() > limits.requests().limit() / 4;
    }

    private void answer(R answer, ServerCallStreamObserver<A> call, Runnable ifUnsent) {
        try (ResponseMemory held = ResponseMemory.of(answer, limits.answers())) {
            held.untilSent(call, ifUnsent);
            call.onNext(mapping.writeResponse(answer)); // serialized when this returns
            call.onCompleted();
        } catch (RuntimeException e) {
            ifUnsent.run();
            throw e;
        }
    }
}
