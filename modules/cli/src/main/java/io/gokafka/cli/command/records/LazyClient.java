package io.gokafka.cli.command.records;

import io.gokafka.api.request.Acks;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Producer;
import io.gokafka.client.ProducerConfig;
import io.gokafka.client.SchemaCodec;
import io.gokafka.client.Schemas;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects on first use, so that a command can validate its input without a cluster. Not thread-safe. */
final class LazyClient implements AutoCloseable {
    /** Longer than a metadata leader election. */
    private static final Duration PRODUCER_ID_TIMEOUT = Duration.ofSeconds(8);

    private final ConnectionOptions connection;
    private final Invocation invocation;
    private final Duration defaultTimeout;
    private @Nullable GokafkaClient client;
    private @Nullable SchemaCodec codec;

    LazyClient(ConnectionOptions connection, Invocation invocation, Duration defaultTimeout) {
        this.connection = connection;
        this.invocation = invocation;
        this.defaultTimeout = defaultTimeout;
    }

    GokafkaClient get() {
        if (client == null) {
            client = connection.connect(invocation, defaultTimeout);
        }
        return client;
    }

    /** A producer would wait for its ID until the delivery timeout, so first check that the cluster can assign one. */
    Producer producer(ProducerConfig config) {
        if (config.acks() != Acks.NONE
                && get().ask(new Metadata(List.of(), false, false))
                        .metadataLeader()
                        .isEmpty()) {
            try (GokafkaClient impatient = connection.connect(invocation, PRODUCER_ID_TIMEOUT)) {
                var _ = impatient.ask(new InitProducer());
            }
        }
        return get().producer(config);
    }

    Schemas schemas() {
        return get().schemas();
    }

    SchemaCodec codec() {
        if (codec == null) {
            codec = schemas().codec(invocation.connector().schemaFormats());
        }
        return codec;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
