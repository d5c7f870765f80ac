package io.gokafka.benchmarks.peer;

import io.gokafka.kit.process.BrokerFlags;
import io.gokafka.kit.process.Image;
import io.gokafka.kit.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Starts brokers of the image: the first founds the cluster, the others join it. */
record GokafkaLaunch(
        Image image,
        Map<Node, BrokerFlags.Listeners> listeners,
        Node founder,
        Function<Node, Map<String, String>> settings,
        boolean foundsAtOnce)
        implements Peer.Launch {
    static GokafkaLaunch of(
            Path image, List<Node> nodes, Function<Node, Map<String, String>> settings, boolean foundsAtOnce) {
        Map<Node, BrokerFlags.Listeners> listeners = new HashMap<>();
        for (Node node : nodes) {
            listeners.put(
                    node,
                    new BrokerFlags.Listeners(Ports.nextAddress(), Ports.nextAddress(), node.http(), node.address()));
        }
        return new GokafkaLaunch(Image.in(image), listeners, nodes.getFirst(), settings, foundsAtOnce);
    }

    String founderGrpcAddress() {
        return Objects.requireNonNull(listeners.get(founder)).grpc();
    }

    @Override
    public void prepare(Node node) {
        // a broker makes its own directory
    }

    @Override
    public ProcessBuilder command(Node node, boolean again) throws IOException {
        BrokerFlags flags = new BrokerFlags(
                "node" + node.id(), node.directory().resolve("data"), Objects.requireNonNull(listeners.get(node)));
        if (!again && node.equals(founder) && foundsAtOnce) {
            flags.foundAtOnce(image); // Kafka does not wait either: its storage is formatted before its start
        } else if (!again && !node.equals(founder)) {
            flags.join(List.of(founderGrpcAddress()));
        }
        settings.apply(node).forEach((key, value) -> flags.set(key + "=" + value));
        // The brokers inherit GOKAFKA_HEAP and GOKAFKA_JVM_OPTS from the benchmark.
        return image.builder(Path.of("").toAbsolutePath(), System.getenv(), flags.after(List.of("server")));
    }

    @Override
    public boolean hasFounder() {
        return true;
    }
}
