package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Mappings;
import io.gokafka.transport.grpc.proto.ListManyOffsetsRequest;
import io.gokafka.transport.grpc.proto.ListManyOffsetsResponse;
import io.gokafka.transport.grpc.proto.ListOffsetsOutcome;
import io.gokafka.transport.grpc.proto.ListOffsetsRequest;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Looks up the offsets of many partitions, with one concurrent broker request for each. */
final class ManyOffsetsHandler implements ServerCalls.UnaryMethod<ListManyOffsetsRequest, ListManyOffsetsResponse> {
    private static final int MAX_QUERIES = 1000;

    private final Requests broker;
    private final Drain drain;

    ManyOffsetsHandler(Requests broker, Drain drain) {
        this.broker = broker;
        this.drain = drain;
    }

    @Override
    public void invoke(ListManyOffsetsRequest message, StreamObserver<ListManyOffsetsResponse> call) {
        if (drain.hasBegun()) {
            call.onError(Failures.toStatus(Drain.FAILURE));
            return;
        }
        if (message.getRequestsCount() > MAX_QUERIES) {
            call.onError(Failures.toStatus(Failure.of(
                    ErrorCode.INVALID_REQUEST,
                    "the request asks for " + message.getRequestsCount() + " offsets, but the maximum is "
                            + MAX_QUERIES)));
            return;
        }
        RequestContext caller = Callers.current();
        List<CompletableFuture<ListOffsets.Result>> answers = message.getRequestsList().stream()
                .map(request -> submit(request, caller))
                .toList();
        ListManyOffsetsResponse.Builder response = ListManyOffsetsResponse.newBuilder();
        answers.forEach(answer -> response.addOutcomes(outcome(answer)));
        call.onNext(response.build());
        call.onCompleted();
    }

    private CompletableFuture<ListOffsets.Result> submit(ListOffsetsRequest request, RequestContext caller) {
        try {
            return broker.submit(Mappings.LIST_OFFSETS.read(request), caller);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(Responses.unreadable(e).toException());
        }
    }

    private static ListOffsetsOutcome outcome(CompletableFuture<ListOffsets.Result> answer) {
        ListOffsetsOutcome.Builder outcome = ListOffsetsOutcome.newBuilder();
        try {
            return outcome.setResult(Mappings.LIST_OFFSETS.writeResponse(Responses.await(answer)))
                    .build();
        } catch (InterruptedException | RuntimeException e) {
            return outcome.setError(Failures.write(Responses.failure(e))).build();
        }
    }
}
