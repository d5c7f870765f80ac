package io.gokafka.distribution.links;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.ApacheKafka;
import io.gokafka.distribution.fixture.Child;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.LinkCommands;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A link reads Apache Kafka with TLS, SCRAM and ACLs, and its password reaches every broker and nothing else. */
@Tag("long")
final class SecuredSourceIT {
    private static final String PASSWORD = "pw-of-the-link";

    @TempDir
    private Path folder;

    @Test
    void aBrokerThatJoinsLaterGetsThePasswordAndNoLogOrMetadataHasIt() throws Exception {
        String store = folder.resolve("kafka.p12").toString();
        Child.Result keytool = Child.run(
                "",
                Map.of(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=kafka",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        store,
                        "-storepass",
                        "changeit"));
        assertEquals(0, keytool.exit(), keytool::output);
        try (ApacheKafka apache = ApacheKafka.start(
                        ApacheKafka.Version.NEWEST, folder.resolve("kafka"), 1, port -> secured(port, store));
                Admin admin = apache.clients().admin();
                TestCluster cluster = new TestCluster(folder)) {
            apache.clients().fill("orders", 0, 10);
            Kafka.get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "link", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD)))
                    .all());
            allow(admin, AclOperation.DESCRIBE_CONFIGS);
            allow(admin, AclOperation.DESCRIBE);
            cluster.add();
            cluster.startAll();
            LinkCommands links = new LinkCommands(cluster);
            String from = "127.0.0.1:" + apache.sparePort(0);
            String trust = "ssl.truststore.location=" + store + "\nssl.truststore.password=changeit\n";

            links.fails("requires TLS", "check", "--from", from);
            links.fails("was rejected", "check", "--from", from, "--source-config", config("", PASSWORD));
            links.fails(
                    "invalid username or password", "check", "--from", from, "--source-config", config(trust, "wrong"));
            String good = config(trust, PASSWORD);
            String[] create = {"create", "old", "--from", from, "--source-config", good, "--topics", "orders"};
            links.fails("does not have Read permission", create);
            allow(admin, AclOperation.READ);
            links.fails("The source hides groups", create);
            allow(admin, ResourceType.GROUP, "*", AclOperation.DESCRIBE);
            links.fails("The source hides topics", "check", "--from", from, "--source-config", good);
            links.run(create);
            awaitEnd(cluster, 10);

            BrokerNode late = cluster.add();
            late.start("--join-addr", cluster.node(0).grpc());
            Await.until(
                    "the new broker has the password",
                    Kafka.TIMEOUT,
                    () -> withPassword("node2").size() == 1);
            cluster.nodes().forEach(BrokerNode::kill);
            for (BrokerNode node : cluster.nodes()) {
                node.start();
            }
            cluster.nodes().forEach(cluster::awaitReady);
            apache.clients().fill("orders", 0, 10);
            awaitEnd(cluster, 20);

            assertFalse(links.run("status", "old", "--output", "json").contains(PASSWORD));
            for (BrokerNode node : cluster.nodes()) {
                assertFalse(node.logText().contains(PASSWORD));
                assertTrue(withPassword(node.id()).stream()
                        .allMatch(file ->
                                file.startsWith(folder.resolve(node.id()).resolve("link-secrets"))));
            }
            links.run("delete", "old", "--delete-copies");
            Await.until(
                    "the password is deleted",
                    Kafka.TIMEOUT,
                    () -> withPassword("node1").isEmpty());
        }
    }

    private static Map<String, String> secured(int port, String store) {
        return Map.of(
                "listeners", "SASL_SSL://127.0.0.1:" + port,
                "ssl.keystore.location", store,
                "ssl.keystore.password", "changeit",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required;",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS");
    }

    private String config(String trust, String password) throws IOException {
        return Files.writeString(
                        Files.createTempFile(folder, "kafka", ".properties"),
                        "security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nacks=all\n" + trust
                                + "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"link\" password=\""
                                + password + "\";\n")
                .toString();
    }

    private static void allow(Admin admin, AclOperation operation) {
        allow(admin, ResourceType.TOPIC, "orders", operation);
    }

    private static void allow(Admin admin, ResourceType type, String name, AclOperation operation) {
        Kafka.get(admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:link", "*", operation, AclPermissionType.ALLOW))))
                .all());
    }

    private static void awaitEnd(TestCluster cluster, long end) {
        TopicPartition partition = new TopicPartition("orders", 0);
        try (KafkaConsumer<String, String> consumer = new Kafka(KafkaCluster.bootstrap(cluster), Optional.empty())
                .consumer("allow.auto.create.topics", false)) {
            Await.until(
                    "the copy ends at " + end,
                    Kafka.TIMEOUT,
                    () -> consumer.endOffsets(List.of(partition)).equals(Map.of(partition, end)));
        }
    }

    private List<Path> withPassword(String broker) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(broker))) {
            List<Path> found = new ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(PASSWORD)) {
                    found.add(file);
                }
            }
            return found;
        }
    }
}
