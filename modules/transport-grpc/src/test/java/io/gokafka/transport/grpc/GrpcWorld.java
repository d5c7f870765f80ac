package io.gokafka.transport.grpc;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.tck.transport.ScriptedBroker;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** A server with a scripted broker, and a plain gRPC channel to it, as a program in another language would have. */
final class GrpcWorld implements AutoCloseable {
    static final int MAX_REQUEST_BYTES = 1 << 20;
    static final Instant NOW = Instant.parse("2024-01-01T00:00:00Z");

    final ScriptedBroker broker = new ScriptedBroker();
    final Transport transport;
    final ManagedChannel channel;

    GrpcWorld(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("transports", "grpc"));
        all.putAll(settings);
        all.put("grpc-addr", "127.0.0.1:0");
        transport = new GrpcTransportProvider()
                .start(new TransportContext(
                        broker, new Settings(all), MAX_REQUEST_BYTES, TopicDirectory.EMPTY, Security.OFF, () -> NOW));
        channel = connect();
    }

    /** A channel of its own, which the caller closes. */
    ManagedChannel connect() {
        return NettyChannelBuilder.forAddress(address().host(), address().port())
                .usePlaintext()
                .maxInboundMessageSize(64 << 20)
                .build();
    }

    HostPort address() {
        return transport.boundAddress();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        transport.close();
    }
}
