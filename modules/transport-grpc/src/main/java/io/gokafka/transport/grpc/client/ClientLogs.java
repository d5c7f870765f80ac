package io.gokafka.transport.grpc.client;

import io.gokafka.common.log.QuietLogs;
import java.util.logging.Level;

/** Silences library warnings that a client's user cannot act on. */
final class ClientLogs {
    private ClientLogs() {}

    static void install() {
        // gRPC logs a stack trace for an unknown host, which the caller also gets. Netty warns in a container without a
        // MAC address.
        QuietLogs.defaultLevel(
                Level.SEVERE, "io.grpc.internal.ManagedChannelImpl", "io.netty.util.internal.MacAddressUtil");
    }
}
