package io.gokafka.distribution.kafka;

import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Three brokers that start for the first test that asks for them, and that JUnit closes at the end of the run. There is one for each timing. */
@NullMarked
record SharedCluster(TestCluster brokers) implements AutoCloseable {
    static SharedCluster of(ExtensionContext context, Timing timing) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(SharedCluster.class))
                .computeIfAbsent(timing, SharedCluster::start, SharedCluster.class);
    }

    private static SharedCluster start(Timing timing) {
        try {
            Path directory = Files.createTempDirectory("gokafka-kafka-it");
            return new SharedCluster(TestCluster.ofThree(directory, timing, KafkaCluster.SETTINGS));
        } catch (IOException e) {
            throw new AssertionError("the cluster does not start", e);
        }
    }

    @Override
    public void close() throws IOException {
        brokers.closeAndDelete();
    }
}
