package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.Requests;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.proto.ConsumeRequest;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

/** Opens consume streams. Each has its own virtual thread, which reads one message ahead of the client. */
final class ConsumeHandler implements ServerCalls.ServerStreamingMethod<ConsumeRequest, ConsumeResponse> {
    private final Requests broker;
    private final Limits limits;
    private final Drain drain;

    ConsumeHandler(Requests broker, Limits limits, Drain drain) {
        this.broker = broker;
        this.limits = limits;
        this.drain = drain;
    }

    @Override
    public void invoke(ConsumeRequest message, StreamObserver<ConsumeResponse> observer) {
        CurrentCall.get().bytes().takenOver(); // the plan retains little of the message
        ConsumePlan plan;
        try {
            plan = ConsumePlan.of(message, limits.maxFetchBytes());
        } catch (RuntimeException e) {
            observer.onError(Failures.toStatus(Responses.unreadable(e)));
            return;
        }
        ServerCallStreamObserver<ConsumeResponse> call = (ServerCallStreamObserver<ConsumeResponse>) observer;
        ConsumeCall stream = new ConsumeCall(plan, call, broker, Callers.current(), limits, drain);
        Thread.ofVirtual().name("grpc-consume-" + message.getTopic()).start(stream);
    }
}
