package io.gokafka.transport.grpc.client;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/** Tracks whether a call has reached a connection. If not, the broker cannot have received it. */
final class SendTracker extends ClientStreamTracer.Factory {
    private volatile boolean left;

    boolean hasLeft() {
        return left;
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sent) {
                left = true;
            }
        };
    }
}
