package io.gokafka.transport.grpc.server;

import com.google.protobuf.Message;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.common.memory.Reservation;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Mapping;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;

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
        CompletableFuture<R> answer = broker.submit(limited(request), caller);
        Runnable giveUp = () -> answer.cancel(true);
        Context.CancellationListener gone = _ -> giveUp.run();
        Context context = Context.current();
        context.addListener(gone, Runnable::run);
        if (request instanceof Fetch || request instanceof ShareFetch) {
            drain.onBegin(giveUp); // it may wait for a long time, whereas all other requests finish on their own
        }
        try {
            answer(Responses.await(answer), call);
        } finally {
            context.removeListener(gone);
            drain.forget(giveUp);
        }
    }

    /** Gives a slow client small responses, because they hold memory until it has read them. */
    @SuppressWarnings("unchecked") // a fetch is replaced by a fetch
    private Request<R> limited(T request) {
        if (request instanceof ShareFetch fetch) {
            return (Request<R>) fetch.withMaxBytes(ResponsePace.current().limit(limits.answers()));
        }
        return request instanceof Fetch fetch
                ? (Request<R>) fetch.withMaxBytes(ResponsePace.current().limit(limits.answers()))
                : request;
    }

    private void answer(R answer, ServerCallStreamObserver<A> call) throws InterruptedException {
        try (ResponseMemory held = ResponseMemory.of(answer, limits.answers())) {
            held.untilSent(call);
            call.onNext(mapping.writeResponse(answer)); // serialized when this returns
            call.onCompleted();
        }
    }
}
