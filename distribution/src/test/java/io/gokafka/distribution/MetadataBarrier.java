package io.gokafka.distribution;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.client.ClientConfig;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * An admin request returns before the other brokers have applied its change. A command that starts no JVM follows so quickly that it can reach one
 * of those brokers first, so it waits here.
 */
@NullMarked
final class MetadataBarrier {
    private static final ClientTransportProvider TRANSPORT =
            ServiceLoader.load(ClientTransportProvider.class).findFirst().orElseThrow();

    private MetadataBarrier() {}

    /** Waits until each broker has applied all committed metadata, or has failed to. How a sick broker behaves is for the test to judge. */
    static void await(List<BrokerNode> brokers, ClientConfig login, Duration timeout) {
        try (ClientTransport transport = login.security()
                .map(security -> TRANSPORT.open(Settings.defaults(), security))
                .orElseGet(() -> TRANSPORT.open(Settings.defaults()))) {
            CompletableFuture.allOf(brokers.stream()
                            .map(broker -> transport
                                    .broker(HostPort.parse(broker.grpc()))
                                    .submit(new ExportState(ExportState.METADATA, ""), RequestContext.LOCAL))
                            .toArray(CompletableFuture<?>[]::new))
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .exceptionally(_ -> null)
                    .join();
        }
    }
}
