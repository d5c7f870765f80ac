package io.gokafka.benchmarks.jobs;

import io.gokafka.benchmarks.peer.CpuTime;
import io.gokafka.benchmarks.peer.Node;
import io.gokafka.benchmarks.peer.Peer;
import io.gokafka.kit.process.Image;
import io.gokafka.kit.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Three brokers of an image, with their default settings.
 *
 * @param restPorts by the brokers' IDs; empty if the REST API is off
 * @param partitions of each queue
 */
record Cluster(Path image, Peer peer, Map<String, Integer> restPorts, int partitions) implements AutoCloseable {
    private static final int BROKERS = 3;

    /** @param withRest false for an image that may have no REST API */
    static Cluster start(Path image, Path data, int partitions, boolean withRest)
            throws IOException, InterruptedException {
        Map<String, Integer> ports = new HashMap<>();
        Peer peer = Peer.gokafka(
                image,
                data,
                BROKERS,
                node -> withRest
                        ? Map.of("rest-addr", "127.0.0.1:" + ports.computeIfAbsent(node.id(), _ -> Ports.next()))
                        : Map.of());
        return new Cluster(image, peer, ports, partitions);
    }

    /** Creates a queue and its topic, which have the same name. */
    String createQueue(String name) throws IOException, InterruptedException {
        try (Admin admin = Admin.create(peer.client())) {
            admin.createTopics(List.of(new NewTopic(name, partitions, peer.replicationFactor())))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            throw new IOException("cannot create topic " + name + ": " + e.getCause(), e);
        }
        Image.Result created = Image.in(image).run("queues", "create", name, "--bootstrap-server", peer.grpcAddress());
        if (created.exit() != 0) {
            throw new IOException("cannot create queue " + name + ": " + created.err());
        }
        return name;
    }

    /** Clients with consecutive numbers are spread evenly over the brokers. */
    HttpConnection connect(int client) throws IOException {
        Node broker = peer.nodes().get(client % BROKERS);
        return new HttpConnection(Objects.requireNonNull(restPorts.get(broker.id())));
    }

    CpuTime cpu() throws IOException {
        CpuTime sum = CpuTime.ZERO;
        for (Node node : peer.nodes()) {
            sum = sum.plus(node.cpuTime());
        }
        return sum;
    }

    @Override
    public void close() {
        peer.close();
    }
}
