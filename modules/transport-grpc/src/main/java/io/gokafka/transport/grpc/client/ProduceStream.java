package io.gokafka.transport.grpc.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Headers;
import io.gokafka.transport.grpc.codec.Methods;
import io.gokafka.transport.grpc.proto.ProduceStreamRequest;
import io.gokafka.transport.grpc.proto.ProduceStreamResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One produce stream, from when it opens until it breaks.
 *
 * <p>Requests are handed to gRPC only when the connection is ready, so it is known whether each one may have reached the broker. When the
 * stream breaks, that decides between {@code UNAVAILABLE} and {@code INDETERMINATE}. State is guarded by this object's lock, and responses
 * are completed outside it.
 */
final class ProduceStream extends ClientCall.Listener<ProduceStreamResponse> {
    /** Larger requests wait until the broker has announced its limit, because an oversized one would break the stream for all. */
    private static final int UNCHECKED_BYTES = 1 << 20;

    private static final long CHECK_EXPIRY_MILLIS = 500;

    private final String who;
    private final ClientCall<ProduceStreamRequest, ProduceStreamResponse> call;
    private final Deque<PendingProduce> unsent = new ArrayDeque<>();
    private final Map<Long, PendingProduce> sent = new LinkedHashMap<>();
    private Optional<Integer> limit = Optional.empty();
    private long correlation;
    private boolean broken;
    private @Nullable Future<?> watchdog;

    private ProduceStream(String who, ClientCall<ProduceStreamRequest, ProduceStreamResponse> call) {
        this.who = who;
        this.call = call;
    }

    static ProduceStream open(String who, Channel channel, ClientThreads threads, RequestContext context) {
        ClientCall<ProduceStreamRequest, ProduceStreamResponse> call =
                channel.newCall(Methods.PRODUCE_STREAM, CallOptions.DEFAULT);
        ProduceStream stream = new ProduceStream(who, call);
        call.start(stream, Headers.of(context));
        call.request(Integer.MAX_VALUE); // responses are small, and there is at most one per request
        stream.watch(threads.sockets()
                .scheduleWithFixedDelay(
                        stream::expire, CHECK_EXPIRY_MILLIS, CHECK_EXPIRY_MILLIS, TimeUnit.MILLISECONDS));
        return stream;
    }

    private synchronized void watch(Future<?> started) {
        watchdog = started;
        if (broken) {
            started.cancel(false);
        }
    }

    /** Queues a request behind the earlier ones. Returns false if the stream is broken. */
    boolean offer(PendingProduce pending) {
        synchronized (this) {
            if (broken) {
                return false;
            }
            unsent.add(pending);
        }
        send();
        return true;
    }

    @Override
    public void onReady() {
        send();
    }

    @Override
    public void onHeaders(Metadata headers) {
        synchronized (this) {
            limit = Headers.limit(headers).or(() -> Optional.of(Integer.MAX_VALUE));
        }
        send();
    }

    /** Sends as much as the connection accepts. */
    private void send() {
        List<PendingProduce> tooLarge = new ArrayList<>();
        synchronized (this) {
            while (!unsent.isEmpty() && !broken && call.isReady()) {
                int size = unsent.getFirst().message().getSerializedSize() + 32;
                if (limit.isEmpty() && size > UNCHECKED_BYTES) {
                    break; // wait for the headers
                }
                PendingProduce next = unsent.removeFirst();
                if (size > limit.orElse(UNCHECKED_BYTES)) {
                    tooLarge.add(next);
                } else if (!next.answer().isDone()) {
                    sent.put(++correlation, next);
                    call.sendMessage(message(next));
                }
            }
        }
        tooLarge.forEach(p -> p.fail(Failure.of(
                ErrorCode.RECORD_TOO_LARGE,
                "a batch of " + p.message().getBatch().size() + " bytes exceeds the maximum size that " + who
                        + " accepts")));
    }

    private ProduceStreamRequest message(PendingProduce pending) {
        return ProduceStreamRequest.newBuilder()
                .setCorrelation(correlation)
                .setRequest(pending.message())
                .build();
    }

    @Override
    public void onMessage(ProduceStreamResponse response) {
        PendingProduce pending;
        synchronized (this) {
            pending = sent.remove(response.getCorrelation());
        }
        if (pending != null) {
            pending.complete(response);
        }
        call.request(1); // gRPC counts down the requested messages, and a stream may live for years
    }

    /** Gives up on a broker that has not even reported a request's timeout. */
    private void expire() {
        List<PendingProduce> lost = new ArrayList<>();
        List<PendingProduce> never = new ArrayList<>();
        synchronized (this) {
            sent.values().removeIf(p -> p.isExpired() && lost.add(p));
            unsent.removeIf(p -> p.isExpired() && never.add(p));
        }
        String reason = who + " did not respond in time";
        lost.forEach(p -> p.fail(Failure.of(ErrorCode.INDETERMINATE, reason)));
        never.forEach(p -> p.fail(Failure.of(ErrorCode.UNAVAILABLE, reason + "; the request was not sent")));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        List<PendingProduce> lost;
        List<PendingProduce> never;
        synchronized (this) {
            broken = true;
            lost = List.copyOf(sent.values());
            never = List.copyOf(unsent);
            sent.clear();
            unsent.clear();
            if (watchdog != null) {
                watchdog.cancel(false);
            }
        }
        Failure failure = Failures.detail(trailers).orElseGet(() -> Failures.guess(status, who));
        boolean nothingDone = Failures.detail(trailers)
                        .isPresent() // the broker is stopping, and has responded to everything it accepted
                || failure.code() == ErrorCode.UNSUPPORTED;
        Failure unknown =
                Failure.of(ErrorCode.INDETERMINATE, failure.message() + "; the request may have been applied");
        lost.forEach(p -> p.fail(nothingDone ? failure : unknown));
        never.forEach(p -> p.fail(unreachable(failure)));
    }

    /** A request that was never sent had no effect, whatever the failure. */
    private static Failure unreachable(Failure failure) {
        return failure.code() == ErrorCode.UNSUPPORTED || failure.code() == ErrorCode.UNAUTHENTICATED
                ? failure
                : Failure.of(ErrorCode.UNAVAILABLE, failure.message() + "; the request was not sent");
    }

    /** Aborts the stream. */
    void cancel() {
        call.cancel("the client is closed", null);
    }
}
