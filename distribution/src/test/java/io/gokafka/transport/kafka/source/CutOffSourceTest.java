package io.gokafka.transport.kafka.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.distribution.TestCluster;
import io.gokafka.launcher.embedded.TestHost;
import io.gokafka.tck.consensus.Await;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A source with a broker that is silent, or that is cut off from the other brokers and so has old metadata. */
@Tag("ci")
final class CutOffSourceTest {
    private static final SourceSettings NO_SETTINGS = new SourceSettings(Map.of());

    @TempDir
    private Path home;

    @Test
    @Tag("long")
    void theLinkReadsFromABrokerWithCurrentMetadata() throws Exception {
        try (Brokers brokers = new Brokers(home, 3)) {
            byte[] before;
            try (Source source = brokers.source()) {
                Await.until(
                        "the new cluster has raised its feature level", TestCluster.TIMEOUT, () -> confirms(source));
                before = source.export("quotas", "").orElseThrow();
            }
            brokers.changeBehindTheFirstBroker();

            try (Source source = brokers.source()) {
                assertNotEquals(before.length, source.export("quotas", "").orElseThrow().length);
            }
            try (Source source = brokers.source()) {
                assertEquals(
                        List.of("new"),
                        source.topics().list().stream()
                                .map(SourceTopics.Topic::name)
                                .toList());
            }
            try (Source source = brokers.source()) {
                assertEquals(1, source.access().quotas().quotas().size());
            }

            try (Source source = brokers.source()) {
                TopicPartition partition = new TopicPartition("new", 0);
                assertEquals(
                        0,
                        Outcomes.valueOf(source.logs().bounds(List.of(partition)), partition)
                                .end());
            }

            // The way that a link takes at Kafka, whose brokers confirm nothing.
            try (Connections connections = new Connections(ConnectionSettings.of(NO_SETTINGS))) {
                UnfencedBrokers unfenced = new UnfencedBrokers(connections);
                assertEquals(
                        brokers.addresses.get(1),
                        unfenced.poll(brokers.addresses.get(0)).agreed().broker());
                assertEquals(
                        brokers.addresses.get(2),
                        unfenced.poll(brokers.addresses.get(2)).agreed().broker());

                assertEquals(
                        Set.of("new"), agreedTopics(connections, brokers.addresses.get(1), brokers.addresses.get(2)));
                assertThrows(
                        SourceException.NoAnswer.class,
                        () -> agreedTopics(connections, brokers.addresses.get(0), brokers.addresses.get(1)));

                brokers.kill("2");
                brokers.kill("3");
                assertThrows(
                        SourceException.NoAnswer.class,
                        () -> new UnfencedBrokers(connections)
                                .poll(brokers.addresses.get(0))
                                .agreed());
            }
        }
    }

    @Test
    void followersTellThatTheLeaderOfAnOldViewIsReplaced() throws Exception {
        try (Brokers brokers = new Brokers(home, 3);
                Connections connections = new Connections(ConnectionSettings.of(NO_SETTINGS))) {
            Cluster cluster = new Cluster(brokers.addresses.subList(1, 3), connections);
            brokers.call("create-topic", brokers.id, "orders", "1");
            TopicPartition partition = new TopicPartition("orders", 0);
            Supplier<Layout> view = () -> cluster.anyLayout(List.of("orders"));
            Await.until(
                    "the followers agree on a leader",
                    TestCluster.TIMEOUT,
                    () -> problem(cluster, view.get(), partition).isEmpty());
            Layout old = view.get();

            int leader = brokers.addresses.indexOf(old.route(partition).leader());
            brokers.call("cut-off", brokers.id, Integer.toString(leader + 1));

            Await.until(
                    "the old leader is not trusted",
                    TestCluster.TIMEOUT,
                    () -> problem(cluster, old, partition).contains("is changing"));
        }
    }

    @Test
    void aSilentFirstAddressIsPassedOver() throws Exception {
        try (Brokers brokers = new Brokers(home, 1);
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Source source = new KafkaSourceProvider()
                        .open(
                                List.of(new HostPort("127.0.0.1", silent.getLocalPort()), brokers.addresses.getFirst()),
                                NO_SETTINGS)) {
            assertNotEquals("", source.topics().clusterId());
        }
    }

    /** Two clusters stand for a coordinator and its predecessor, where the link's user may not describe the topic of the offsets. */
    @Test
    void aGroupWithTwoCoordinatorsIsNotRead() throws Exception {
        try (Brokers one = new Brokers(home.resolve("one"), 1);
                Brokers other = new Brokers(home.resolve("other"), 1);
                Connections connections = new Connections(ConnectionSettings.of(NO_SETTINGS))) {
            MetadataResponseData both = new MetadataResponseData();
            for (Brokers each : List.of(one, other)) {
                each.commitAnOffset();
                HostPort address = each.addresses.getFirst();
                both.brokers()
                        .add(new MetadataResponseData.MetadataResponseBroker()
                                .setNodeId(both.brokers().size())
                                .setHost(address.host())
                                .setPort(address.port()));
            }
            GroupCoordinators coordinators =
                    new GroupCoordinators(new Cluster(one.addresses, connections), new Layout(both));
            Await.until(
                    "both brokers list the group",
                    TestCluster.TIMEOUT,
                    () -> failureOf(() -> Outcomes.valueOf(
                                    coordinators.ask(
                                            List.of("billing"), GroupCoordinators.CONSUMERS, (_, _) -> Map.of()),
                                    "billing"))
                            .contains("both claim to coordinate group 'billing'"));
        }
    }

    private static Set<String> agreedTopics(Connections connections, HostPort broker, HostPort other) {
        Connections.Exchange<Set<String>> topics =
                each -> each.call(ReadRequest.METADATA, Layout.requestAll()).topics().stream()
                        .filter(topic -> !topic.isInternal())
                        .map(topic -> topic.name())
                        .collect(Collectors.toSet());
        return new Agreement<>(connections, "topics", topics, names -> names)
                .among(new UnfencedBrokers.Found(broker, List.of(other), List.of()));
    }

    private static String problem(Cluster cluster, Layout layout, TopicPartition partition) {
        return failureOf(() -> new LeaderCheck(cluster, layout).checked().route(partition));
    }

    /** Empty without a failure. */
    private static String failureOf(Supplier<?> call) {
        try {
            var _ = call.get();
            return "";
        } catch (SourceException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static boolean confirms(Source source) {
        return source.export(ExportState.METADATA, "").isPresent();
    }

    /** A cluster in this JVM. */
    private static final class Brokers implements AutoCloseable {
        private final TestHost host;
        private final String id;
        private final List<HostPort> addresses;

        Brokers(Path home, int count) {
            host = new TestHost(home);
            List<String> started = call("start", Integer.toString(count));
            id = started.getFirst();
            addresses = IntStream.rangeClosed(1, count)
                    .mapToObj(each -> HostPort.parse(started.get(2 * each)))
                    .toList();
        }

        Source source() {
            return new KafkaSourceProvider().open(addresses, NO_SETTINGS);
        }

        void changeBehindTheFirstBroker() throws Exception {
            call("cut-off", id, "1");
            try (Admin admin =
                    Admin.create(Map.of("bootstrap.servers", addresses.get(1).toString()))) {
                ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow"));
                var limit = List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6));
                admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, limit)))
                        .all()
                        .get();
            }
            call("create-topic", id, "new", "1");
        }

        void commitAnOffset() throws Exception {
            call("create-topic", id, "orders", "1");
            try (Admin admin = Admin.create(
                    Map.of("bootstrap.servers", addresses.getFirst().toString()))) {
                var offsets = Map.of(new org.apache.kafka.common.TopicPartition("orders", 0), new OffsetAndMetadata(0));
                admin.alterConsumerGroupOffsets("billing", offsets).all().get();
            }
        }

        void kill(String broker) {
            call("kill", id, broker);
        }

        private List<String> call(String... command) {
            List<String> answer = host.apply(List.of(command));
            assertEquals("ok", answer.getFirst(), answer::toString);
            return answer.subList(1, answer.size());
        }

        @Override
        public void close() {
            call("close", id);
        }
    }
}
