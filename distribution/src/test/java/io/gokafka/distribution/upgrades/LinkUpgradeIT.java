package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.LinkCommands;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between this version and the previous release. */
@Tag("long")
final class LinkUpgradeIT {
    @TempDir
    private Path folder;

    @Test
    void aReleasedLinkSurvivesAnUpgradeAndARollback() throws Exception {
        Image released = Release.PREVIOUS.image();
        try (TestCluster primary = cluster("primary", Image.built());
                TestCluster standby = cluster("standby", released)) {
            LinkCommands links = new LinkCommands(standby);
            fill(primary);
            links.run("create", "main", "--from", KafkaCluster.bootstrap(primary));
            awaitOffset(standby, 2);

            restart(standby, Image.built(), "--set", "hold-feature-level=true");
            primary.run("groups", "reset", "billing", "--topic", "orders", "--partition", "0", "--to", "1");
            awaitOffset(standby, 1);

            restart(standby, released);
            primary.run("consume", "orders", "--group", "billing");
            awaitOffset(standby, 3);

            restart(standby, Image.built());
            Await.until(
                    "nothing is missing",
                    Kafka.TIMEOUT,
                    () -> links.attempt("verify", "main").exit() == 0);
            primary.run("groups", "delete", "billing");
            Await.until(
                    "the group is deleted here too",
                    Kafka.TIMEOUT,
                    () -> !standby.run("groups", "list").contains("billing"));
            links.run("promote", "main", "--topics", "*");
            assertEquals(
                    "\"two\"\n\"three\"\n",
                    standby.run("consume", "orders", "--queue", "mailer", "--ack", "accept", "--decode"));
        }
    }

    @Test
    void aReleasedPrimaryGivesItsQueuesAndSchemas() throws Exception {
        try (TestCluster primary = cluster("primary", Release.PREVIOUS.image());
                TestCluster standby = cluster("standby", Image.built())) {
            LinkCommands links = new LinkCommands(standby);
            fill(primary);
            links.run("create", "main", "--from", KafkaCluster.bootstrap(primary));
            links.run("promote", "main", "--topics", "*");

            assertEquals(
                    "\"two\"\n\"three\"\n",
                    standby.run("consume", "orders", "--queue", "mailer", "--ack", "accept", "--decode"));
        }
    }

    @Test
    void aPrimaryOlderThanTheLatestReleaseIsRejected() throws Exception {
        try (TestCluster primary = cluster("primary", Release.FORMAT_6.image());
                TestCluster standby = cluster("standby", Image.built())) {
            Release.awaitLevel(primary, Release.FORMAT_6.level);

            new LinkCommands(standby)
                    .fails("too old for a link", "create", "main", "--from", KafkaCluster.bootstrap(primary));

            assertFalse(standby.run("links", "list").contains("main"));
        }
    }

    private TestCluster cluster(String name, Image version) throws Exception {
        TestCluster cluster = new TestCluster(Files.createDirectory(folder.resolve(name)));
        cluster.add("link-sync-interval=200ms", "group-initial-rebalance-delay=0ms")
                .use(version);
        cluster.startAll();
        return cluster;
    }

    /** Three records with a schema. A group has read two, and a queue one. */
    private void fill(TestCluster primary) throws Exception {
        Path schema = Files.writeString(folder.resolve("order.avsc"), "\"string\"");
        primary.run("topics", "create", "orders", "--partitions", "1");
        primary.run("schemas", "register", "orders-value", schema.toString());
        primary.run("produce", "orders", "\"one\"", "--value-schema", "latest");
        primary.run("consume", "orders", "--queue", "mailer", "--ack", "accept");
        primary.run("produce", "orders", "\"two\"", "--value-schema", "latest");
        primary.run("consume", "orders", "--group", "billing");
        primary.run("produce", "orders", "\"three\"", "--value-schema", "latest");
    }

    private static void restart(TestCluster cluster, Image version, String... flags) throws Exception {
        BrokerNode node = cluster.node(0);
        node.stop();
        node.use(version);
        node.start(flags);
        cluster.awaitReady(node);
    }

    private static void awaitOffset(TestCluster cluster, long offset) {
        try (var admin = Kafka.of(cluster).admin()) {
            Await.until(
                    "the group is at offset " + offset,
                    Kafka.TIMEOUT,
                    () ->
                            Kafka.get(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata())
                                    .values()
                                    .stream()
                                    .anyMatch(each -> each.offset() == offset));
        }
    }
}
