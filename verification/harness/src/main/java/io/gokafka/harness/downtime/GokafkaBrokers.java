package io.gokafka.harness.downtime;

import io.gokafka.api.BrokerId;
import io.gokafka.client.GokafkaClient;
import io.gokafka.harness.cluster.Cluster;
import io.gokafka.harness.cluster.Credentials;
import io.gokafka.harness.cluster.Node;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;

/** Operates a cluster of gokafka by the requests that its commands send. */
public record GokafkaBrokers(Cluster cluster) implements Brokers {
    @Override
    public List<String> start(int count) throws IOException {
        cluster.begin(count);
        cluster.connectToAll().close();
        return cluster.kafka();
    }

    @Override
    public int controller() {
        try (GokafkaClient client = connect()) {
            return client.brokers()
                    .cluster()
                    .metadataLeader()
                    .flatMap(id -> cluster.node(id.value()))
                    .orElseThrow()
                    .number();
        }
    }

    @Override
    public long pid(int broker) {
        return node(broker).pid();
    }

    @Override
    public void slowDownSyncs(int broker) throws IOException {
        Files.createFile(node(broker).disk().slowSign());
    }

    @Override
    public void restart(int broker) throws IOException {
        Node node = node(broker);
        if (!node.stop()) {
            throw new IOException(node.id() + " has not stopped cleanly, see " + node.log());
        }
        cluster.start(node);
        Await.until(node.id() + " is in sync", ClusterAdmin.TIMEOUT, node::isInSync);
    }

    @Override
    public void drain(int broker) {
        try (GokafkaClient client = connect()) {
            client.balance().drain(new BrokerId(node(broker).id()));
        }
    }

    @Override
    public void remove(int broker) throws IOException {
        Node node = node(broker);
        try (GokafkaClient client = connect()) {
            Await.until(node.id() + " is removed", ClusterAdmin.TIMEOUT.multipliedBy(2), () -> node.removeBy(client));
        }
        node.stop();
    }

    private Node node(int broker) {
        return cluster.nodes().get(broker - 1);
    }

    private GokafkaClient connect() {
        return GokafkaClient.connect(
                Credentials.config(cluster.active().stream().map(Node::grpc).collect(Collectors.joining(","))));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
