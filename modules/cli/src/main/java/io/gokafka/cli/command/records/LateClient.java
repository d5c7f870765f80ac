package io.gokafka.cli.command.records;

import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.SchemaCodec;
import io.gokafka.client.Schemas;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A client that connects at its first use, so that a command finds the faults of its input without a cluster. For one thread. */
final class LateClient implements AutoCloseable {
    private final ConnectionOptions connection;
    private final Invocation invocation;
    private final Duration usualTimeout;
    private @Nullable GokafkaClient client;
    private @Nullable SchemaCodec codec;

    LateClient(ConnectionOptions connection, Invocation invocation, Duration usualTimeout) {
        this.connection = connection;
        this.invocation = invocation;
        this.usualTimeout = usualTimeout;
    }

    GokafkaClient get() {
        if (client == null) {
            client = connection.connect(invocation, usualTimeout);
        }
        return client;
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
