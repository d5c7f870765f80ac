package io.gokafka.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("ci")
final class ClusterIT {
    @RegisterExtension
    static final GokafkaBroker CLUSTER = GokafkaBroker.cluster(3);

    @Test
    void numbersAreKafkasNodeIds() throws Exception {
        try (Admin admin = Admin.create(CLUSTER.clientProperties())) {
            assertEquals(
                    Map.of(1, CLUSTER.address(1), 2, CLUSTER.address(2), 3, CLUSTER.address(3)),
                    admin.describeCluster().nodes().get().stream()
                            .collect(Collectors.toMap(Node::id, node -> node.host() + ":" + node.port())));
        }
    }

    @Test
    void aProducerLosesNothingWhenItsLeaderIsKilled() throws Exception {
        CLUSTER.createTopic("orders", 1);
        List<String> sent = new ArrayList<>();
        int killed;
        try (KafkaProducer<String, String> producer = Clients.producer(CLUSTER.clientProperties())) {
            sendNext(producer, sent);
            CompletableFuture<Integer> kill = CompletableFuture.supplyAsync(() -> CLUSTER.killLeader("orders"));
            while (!kill.isDone()) {
                sendNext(producer, sent);
            }
            killed = kill.get();
            sendNext(producer, sent);
        }

        assertNotEquals(killed, CLUSTER.leader("orders", 0));
        assertEquals(sent, Clients.read(CLUSTER, "orders", sent.size()));
        CLUSTER.restart(killed);
    }

    @Test
    void aLeaderThatIsCutOffIsReplacedAndComesBack() throws Exception {
        CLUSTER.createTopic("cut", 1);
        int cut = CLUSTER.leader("cut", 0);

        CLUSTER.cutOff(cut);
        int next = CLUSTER.leader("cut", 0);
        assertNotEquals(cut, next);
        Properties viaNext = new Properties();
        viaNext.setProperty("bootstrap.servers", CLUSTER.address(next));
        Clients.send(viaNext, "cut", "during");
        CLUSTER.heal();

        // The two brokers that are left are a majority only if the healed broker takes part.
        CLUSTER.kill(next);
        Clients.send(CLUSTER.clientProperties(), "cut", "after");
        assertEquals(List.of("during", "after"), Clients.read(CLUSTER, "cut", 2));
        CLUSTER.restart(next);
    }

    @Test
    @Tag("long")
    void allBrokersCanBeKilledAndStartedAgain() throws Exception {
        Clients.send(CLUSTER.clientProperties(), "outage", "before");

        IntStream.rangeClosed(1, 3).forEach(CLUSTER::kill);
        assertThrows(IllegalStateException.class, () -> CLUSTER.createTopic("impossible", 1));
        IntStream.rangeClosed(1, 3).forEach(CLUSTER::restart);

        assertEquals(List.of("before"), Clients.read(CLUSTER, "outage", 1));
    }

    private static void sendNext(KafkaProducer<String, String> producer, List<String> sent)
            throws ExecutionException, InterruptedException {
        String value = Integer.toString(sent.size());
        producer.send(new ProducerRecord<>("orders", value)).get();
        sent.add(value);
    }
}
