package io.gokafka.transport.grpc.server;

import io.gokafka.api.config.HeapScale;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.transport.grpc.codec.Failures;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the open calls of all connections together, because each takes up to 8 KiB of heap even while it only waits. A connection can
 * always have a few, so one client cannot lock the others out. Thread-safe.
 */
final class OpenCalls implements ServerInterceptor {
    /** The calls that each connection may have whatever the others hold. */
    static final int GUARANTEED = 4;

    private final String what;
    private final int max;
    private final int maxPerConnection;

    // Guarded by this.
    private final Map<String, Integer> byConnection = new HashMap<>();
    private int total;

    /**
     * Creates the limits of one listener. Receives wait for a long time and come in large numbers, so they are counted separately, and must
     * leave some of a connection's calls for the settlements and extensions of its other workers.
     */
    static ServerInterceptor create(HeapScale heap, int maxCallsPerConnection) {
        OpenCalls receives = new OpenCalls(
                "waiting receives", heap.scale(4_000), maxCallsPerConnection - maxCallsPerConnection / 10);
        OpenCalls others = new OpenCalls("open calls", heap.scale(12_000), Integer.MAX_VALUE);
        return new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                boolean isReceive =
                        "ReceiveJobs".equals(call.getMethodDescriptor().getBareMethodName());
                return (isReceive ? receives : others).interceptCall(call, headers, next);
            }
        };
    }

    OpenCalls(String what, int max, int maxPerConnection) {
        this.what = what;
        this.maxPerConnection = maxPerConnection;
        this.max = max;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String connection = Callers.text(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        if (!tryOpen(connection)) {
            Failure failure = Failure.of(ErrorCode.OVERLOADED, rejection(connection));
            call.close(Failures.status(failure), Failures.trailers(failure));
            return new ServerCall.Listener<>() {};
        }
        try {
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                @Override
                public void onCancel() {
                    closed(connection);
                    super.onCancel();
                }

                @Override
                public void onComplete() {
                    closed(connection);
                    super.onComplete();
                }
            };
        } catch (RuntimeException e) {
            closed(connection);
            throw e;
        }
    }

    private synchronized String rejection(String connection) {
        return byConnection.getOrDefault(connection, 0) >= maxPerConnection
                ? "this connection has reached its limit of " + maxPerConnection + " " + what
                        + "; use more connections, or raise grpc-max-calls-per-connection"
                : "the broker has reached its limit of " + max + " " + what
                        + "; try again, close unused streams, or give it a larger heap";
    }

    synchronized boolean tryOpen(String connection) {
        int open = byConnection.getOrDefault(connection, 0);
        if (open >= maxPerConnection || (total >= max && open >= GUARANTEED)) {
            return false;
        }
        total++;
        byConnection.merge(connection, 1, Integer::sum);
        return true;
    }

    synchronized void closed(String connection) {
        total--;
        byConnection.computeIfPresent(connection, (_, open) -> open == 1 ? null : open - 1);
    }
}
