package io.gokafka.transport.grpc.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Produce;
import io.gokafka.common.time.Deadline;
import io.gokafka.transport.grpc.codec.Mappings;
import io.gokafka.transport.grpc.proto.ProduceRequest;
import io.gokafka.transport.grpc.proto.ProduceStreamResponse;
import java.util.concurrent.CompletableFuture;

/** A produce request that is waiting for its response. */
final class PendingProduce {
    private final ProduceRequest message;
    private final Deadline deadline;
    private final CompletableFuture<Produce.Result> answer = new CompletableFuture<>();

    PendingProduce(Produce produce) {
        message = Mappings.PRODUCE.write(produce);
        deadline = Deadline.in(Mappings.PRODUCE.timeout(produce, produce.timeout()));
    }

    ProduceRequest message() {
        return message;
    }

    CompletableFuture<Produce.Result> answer() {
        return answer;
    }

    boolean isExpired() {
        return deadline.passed();
    }

    void complete(ProduceStreamResponse response) {
        switch (response.getOutcomeCase()) {
            case RESULT -> answer.complete(Mappings.PRODUCE.readResponse(response.getResult()));
            case ERROR -> fail(io.gokafka.transport.grpc.codec.Failures.read(response.getError()));
            case OUTCOME_NOT_SET ->
                fail(Failure.of(
                        ErrorCode.INDETERMINATE, "the broker's response contains neither a result nor an error"));
        }
    }

    void fail(Failure failure) {
        answer.completeExceptionally(failure.toException());
    }
}
