package io.gokafka.distribution.kafka;

import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import io.gokafka.kit.process.Image;
import io.gokafka.kit.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Brokers of the image with {@code registry-addr}, and the commands that use them. */
record RegistryCluster(TestCluster brokers, GokafkaClient client, String urls) implements AutoCloseable {
    static final Map<String, String> VALIDATED = Map.of("confluent.value.schema.validation", "true");

    static RegistryCluster start(Path folder, int count) throws IOException {
        TestCluster brokers =
                new TestCluster(Files.createDirectories(folder), Timing.RELAXED, "group-initial-rebalance-delay=0ms");
        List<String> urls = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                String address = Ports.nextAddress();
                brokers.add("registry-addr=" + address);
                urls.add("http://" + address);
            }
            brokers.startAll();
        } catch (IOException | RuntimeException | AssertionError e) {
            brokers.close();
            throw e;
        }
        return new RegistryCluster(brokers, brokers.connect(), String.join(",", urls));
    }

    Kafka kafka() {
        return new Kafka(KafkaCluster.bootstrap(brokers), Optional.of(brokers));
    }

    void createTopic(String name, Map<String, String> configs) {
        var _ = client.topics().create(name, 1, brokers.nodes().size(), configs);
    }

    int latestId(String subject) {
        return client.schemas().latest(subject).version().id();
    }

    Image.Result run(String... arguments) throws IOException, InterruptedException {
        return brokers.attempt(arguments);
    }

    String ok(String... arguments) throws IOException, InterruptedException {
        return brokers.run(arguments);
    }

    @Override
    public void close() {
        client.close();
        brokers.close();
    }
}
