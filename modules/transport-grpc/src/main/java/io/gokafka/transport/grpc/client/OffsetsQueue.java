package io.gokafka.transport.grpc.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Headers;
import io.gokafka.transport.grpc.codec.Mappings;
import io.gokafka.transport.grpc.codec.Methods;
import io.gokafka.transport.grpc.proto.ListManyOffsetsRequest;
import io.gokafka.transport.grpc.proto.ListManyOffsetsResponse;
import io.gokafka.transport.grpc.proto.ListOffsetsOutcome;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Looks up offsets on one broker. Once a few requests are in flight, further ones are queued and batched, so that thousands of partitions
 * take only a few messages.
 */
final class OffsetsQueue {
    private static final int SINGLE_AT_ONCE = 8;
    private static final int LARGEST = 1000;

    private final String who;
    private final ClientSettings settings;
    private final ChannelSlot channels;
    private final Function<Waiting, CompletableFuture<ListOffsets.Result>> single;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int underWay;

    /** A pending request. */
    record Waiting(ListOffsets request, RequestContext context, CompletableFuture<ListOffsets.Result> answer) {}

    /** {@code single} sends one unbatched request. */
    OffsetsQueue(
            String who,
            ClientSettings settings,
            ChannelSlot channels,
            Function<Waiting, CompletableFuture<ListOffsets.Result>> single) {
        this.who = who;
        this.settings = settings;
        this.channels = channels;
        this.single = single;
    }

    CompletableFuture<ListOffsets.Result> submit(ListOffsets request, RequestContext context) {
        Waiting mine = new Waiting(request, context, new CompletableFuture<>());
        synchronized (this) {
            if (underWay >= SINGLE_AT_ONCE) {
                waiting.add(mine);
                return mine.answer();
            }
            underWay++;
        }
        sendSingle(mine);
        return mine.answer();
    }

    private void sendSingle(Waiting one) {
        CompletableFuture<ListOffsets.Result> asked;
        try {
            asked = single.apply(one);
        } catch (RequestException e) {
            asked = CompletableFuture.failedFuture(e);
        }
        var _ = asked.whenComplete((answer, failure) -> {
            settle(one, answer, failure);
            ended();
        });
        CompletableFuture<ListOffsets.Result> call = asked;
        var _ = one.answer()
                .whenComplete((_, _) -> call.cancel(true)); // the caller canceled, or the call is already done
    }

    private static void settle(Waiting one, ListOffsets.@Nullable Result answer, @Nullable Throwable failure) {
        if (failure != null) {
            one.answer().completeExceptionally(failure);
        } else {
            one.answer().complete(answer);
        }
    }

    /** Called when a request completes, to send the queued ones in its place. */
    private void ended() {
        List<Waiting> next = new ArrayList<>();
        synchronized (this) {
            underWay--;
            while (next.size() < LARGEST && !waiting.isEmpty()) {
                Waiting one = waiting.removeFirst();
                if (!one.answer().isDone()) {
                    next.add(one);
                }
            }
            underWay += next.isEmpty() ? 0 : 1;
        }
        if (!next.isEmpty()) {
            sendTogether(next);
        }
    }

    private void sendTogether(List<Waiting> together) {
        ListManyOffsetsRequest.Builder message = ListManyOffsetsRequest.newBuilder();
        together.forEach(one -> message.addRequests(Mappings.LIST_OFFSETS.write(one.request())));
        try {
            Channel channel = ClientInterceptors.intercept(
                    channels.current(),
                    MetadataUtils.newAttachHeadersInterceptor(
                            Headers.of(together.getFirst().context())));
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(
                    settings.requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
            ClientCalls.asyncUnaryCall(
                    channel.newCall(Methods.LIST_MANY_OFFSETS, options), message.build(), new Observer(together));
        } catch (RuntimeException e) {
            together.forEach(one -> one.answer().completeExceptionally(e));
            ended();
        }
    }

    private final class Observer implements StreamObserver<ListManyOffsetsResponse> {
        private final List<Waiting> together;

        Observer(List<Waiting> together) {
            this.together = together;
        }

        @Override
        public void onNext(ListManyOffsetsResponse response) {
            for (int i = 0; i < Math.min(together.size(), response.getOutcomesCount()); i++) {
                complete(together.get(i), response.getOutcomes(i));
            }
        }

        @Override
        public void onError(Throwable error) {
            Status status = Status.fromThrowable(error);
            Failure failure =
                    Failures.detail(Status.trailersFromThrowable(error)).orElseGet(() -> Failures.guess(status, who));
            fail(failure);
        }

        @Override
        public void onCompleted() {
            fail(Failure.of(ErrorCode.INTERNAL, who + " did not return a result for every partition"));
        }

        private void fail(Failure failure) {
            together.stream()
                    .filter(one -> !one.answer().isDone())
                    .forEach(one -> one.answer().completeExceptionally(failure.toException()));
            ended();
        }
    }

    private static void complete(Waiting one, ListOffsetsOutcome outcome) {
        if (outcome.hasResult()) {
            one.answer().complete(Mappings.LIST_OFFSETS.readResponse(outcome.getResult()));
        } else {
            one.answer().completeExceptionally(Failures.read(outcome.getError()).toException());
        }
    }
}
