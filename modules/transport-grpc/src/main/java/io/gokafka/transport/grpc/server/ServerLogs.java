package io.gokafka.transport.grpc.server;

import io.gokafka.common.log.QuietLogs;
import io.grpc.StatusRuntimeException;
import java.util.logging.Level;

/** Keeps the noise that unauthenticated clients can cause out of the operator's log. */
final class ServerLogs {
    private ServerLogs() {}

    static void install() {
        // gRPC logs a stack trace for each connection that does not speak HTTP/2, and Netty warns if the machine has no
        // MAC address.
        QuietLogs.defaultLevel(
                Level.SEVERE,
                "io.grpc.netty.NettyServerTransport.connections",
                "io.grpc.netty.NettyServerHandler",
                "io.netty.util.internal.MacAddressUtil");
        // A malformed or oversized message already fails its call with a status.
        QuietLogs.defaultFilter(
                record -> !(record.getThrown() instanceof StatusRuntimeException),
                "io.grpc.internal.SerializingExecutor",
                "io.grpc.internal.ServerImpl",
                "io.grpc.netty.NettyServerStream");
    }
}
