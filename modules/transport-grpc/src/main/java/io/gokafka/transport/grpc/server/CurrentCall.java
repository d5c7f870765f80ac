package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.Failure;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.transport.grpc.codec.Failures;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The per-call state that the request marshaller needs. gRPC parses messages outside the context that an interceptor creates, and only a
 * tracer can add to the context that encloses both. gRPC runs the steps of one call sequentially.
 */
final class CurrentCall extends ServerStreamTracer {
    private static final Context.Key<CurrentCall> KEY = Context.key("gokafka-call");

    private final CallBytes bytes;
    private @Nullable ServerCall<?, ?> call;
    private Optional<ConnectionSlot> slot = Optional.empty();
    private boolean isCostly;

    /** Creates the state for each call. */
    static final class ForEachCall extends ServerStreamTracer.Factory {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new CurrentCall(MessageCounter.opening());
        }
    }

    private CurrentCall(CallBytes bytes) {
        this.bytes = bytes;
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long uncompressedSize) {
        bytes.messageEnded(wireSize);
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    /** The state of the current call. */
    static CurrentCall get() {
        return KEY.get();
    }

    CallBytes bytes() {
        return bytes;
    }

    /** Wraps a listener to release the call's bytes when the call ends. */
    <Q> ServerCall.Listener<Q> releasingAtEnd(ServerCall.Listener<Q> listener) {
        bytes.listening();
        return new SimpleForwardingServerCallListener<>(listener) {
            @Override
            public void onCancel() {
                bytes.callEnded();
                super.onCancel();
            }

            @Override
            public void onComplete() {
                bytes.callEnded();
                super.onComplete();
            }
        };
    }

    void begin(ServerCall<?, ?> call, Optional<ConnectionSlot> slot) {
        this.call = call;
        this.slot = slot;
    }

    /** Empty without security. */
    Optional<ConnectionSlot> slot() {
        return slot;
    }

    void markCostly() {
        isCostly = true;
    }

    /** Whether the request has many parts. */
    boolean isCostly() {
        return isCostly;
    }

    /** Fails the call, because gRPC would not pass a marshaller's exception on to the client. */
    void refuse(Failure why) {
        if (call != null) {
            call.close(Failures.status(why), Failures.trailers(why));
        }
    }
}
