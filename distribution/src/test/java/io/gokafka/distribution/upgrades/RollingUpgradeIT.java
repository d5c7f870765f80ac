package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.SteadyProducer;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster of a released version is upgraded with its feature level held, rolled back, and upgraded for good. Each change goes broker by broker,
 * while a producer writes. The cluster has both storages, so the rollback fails when any plugin has written what the released version cannot read.
 * At the end, the broker with RocksDB is converted to the shared log, if the release had none.
 */
@Execution(ExecutionMode.CONCURRENT)
class RollingUpgradeIT {
    private static final String[] HOLD = {"--set", "hold-feature-level=true"};

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void theLatestReleaseIsUpgradedAndRolledBack() throws Exception {
        upgradeAndRollBack(Release.LATEST, Release.LATEST.defaultConsensus());
    }

    @ParameterizedTest
    @Tag("long")
    @Execution(ExecutionMode.SAME_THREAD)
    @CsvSource({
        "FORMAT_7, jgroups",
        "FORMAT_6, jgroups",
        "FORMAT_6, jgroups-raft",
        "FORMAT_5, jgroups",
        "FORMAT_5, jgroups-raft",
        "FORMAT_4, jgroups",
        "FORMAT_4, jgroups-raft",
        "FORMAT_3, jgroups",
        "FORMAT_3, jgroups-raft",
        "FORMAT_2, jgroups",
        "FORMAT_1, jgroups"
    })
    void otherClustersAreUpgradedAndRolledBack(Release release, String consensus) throws Exception {
        upgradeAndRollBack(release, consensus);
    }

    /** The broker with the lowest name proposes the cluster, and here either version gets that part. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {0, 1})
    void foundersOfDifferentVersionsFormAClusterOnTheBuiltInEngine(int releasedNode) throws Exception {
        try (TestCluster cluster = new TestCluster(folder)) {
            List<BrokerNode> founders = List.of(cluster.add(), cluster.add(), cluster.add());
            founders.get(releasedNode).use(Release.FORMAT_6.image());
            String all = founders.stream().map(BrokerNode::grpc).collect(Collectors.joining(","));
            for (BrokerNode founder : founders) {
                founder.start("--join-addr", all);
            }
            founders.forEach(cluster::awaitReady);

            assertAllRun("jgroups", cluster);
        }
    }

    /** Each start logs its plugin. The released versions word that line differently. */
    private static void assertAllRun(String consensus, TestCluster cluster) {
        Pattern start = Pattern.compile("(?:plugin consensus|Loaded consensus plugin) ([\\w-]+)");
        for (BrokerNode node : cluster.nodes()) {
            List<String> plugins = start.matcher(node.logText())
                    .results()
                    .map(match -> match.group(1))
                    .distinct()
                    .toList();
            assertEquals(List.of(consensus), plugins, node::logText);
        }
    }

    private void upgradeAndRollBack(Release release, String consensus) throws Exception {
        Image released = release.image();
        boolean hasSharedLog = release.level >= FeatureLevel.STANDBY.number();
        List<String> settings = new ArrayList<>(SampleBackup.settings(release.level, folder));
        settings.addAll(SampleTeam.settings(release.level, folder));
        if (!consensus.equals(release.defaultConsensus())) { // the released default has to survive without a setting
            settings.add("consensus=" + consensus);
        }
        try (TestCluster cluster = new TestCluster(folder, settings.toArray(String[]::new));
                TestCluster other = new TestCluster(Files.createDirectory(folder.resolve("source")))) {
            cluster.add().use(released);
            cluster.add(release.defaultStorage().equals("file") ? "storage=rocksdb" : "storage=file")
                    .use(released);
            cluster.add().use(released);
            if (release.level >= SampleData.USERS) {
                cluster.allowLogins(released.secureInit(folder));
            }
            cluster.startAll();
            other.add();
            other.startAll();
            Await.until("the level is raised", Kafka.TIMEOUT, () -> Release.levelOf(cluster) == release.level);
            Optional<TestCluster> source = Optional.of(other).filter(_ -> release.keepsOffsets(consensus));
            SampleData before = new SampleData(cluster, "before", release.level, source);
            SampleData held = new SampleData(cluster, "held", release.level, source);
            before.write();
            Kafka kafka = Kafka.of(cluster);
            try (SteadyProducer producer = new SteadyProducer(kafka, kafka.topic(3))) {
                restart(cluster, cluster.node(0), Image.built(), HOLD);
                if (release == Release.FORMAT_5) {
                    assertOrderedQueueIsRefused(cluster);
                }
                for (BrokerNode node : cluster.nodes().subList(1, 3)) {
                    restart(cluster, node, Image.built(), HOLD);
                }
                before.check();
                held.write();
                assertEquals(release.level, Release.levelOf(cluster));
                if (consensus.equals("jgroups-raft") && release == Release.FORMAT_5) {
                    assertRestoreWaitsForTheLevel(cluster);
                }
                if (!hasSharedLog) {
                    assertTrue(convertRocksDb(cluster).contains("finish the upgrade"));
                }

                roll(cluster, released);
                before.check();
                held.check();
                held.resume();

                roll(cluster, Image.built(), HOLD);
                Await.until(
                        "the level can be raised",
                        Kafka.TIMEOUT,
                        () -> cluster.attempt("brokers", "raise-level").exit() == 0);
                Await.until(
                        "the level is raised",
                        Kafka.TIMEOUT,
                        () -> Release.levelOf(cluster) == FeatureLevel.NEWEST.number());
                if (!hasSharedLog) {
                    assertTrue(convertRocksDb(cluster)
                            .contains("to the format of this broker's last known feature level"));
                }
                before.resume();
                assertEquals(producer.finish(), producer.stored(kafka));
            }
            cluster.nodes().forEach(RollingUpgradeIT::assertNoRepair);
            assertNewDiskGetsStorage(release.defaultStorage(), cluster);
            assertAllRun(consensus, cluster);
        }
    }

    /** An old leader would deliver the jobs in any order. */
    private static void assertOrderedQueueIsRefused(TestCluster cluster) throws Exception {
        Image.Result refusal = cluster.attempt("queues", "create", "in-order", "--ordered-by-key");
        assertEquals(1, refusal.exit(), refusal::toString);
        assertTrue(refusal.err().contains("key-ordered queues require feature level 18"), refusal::toString);
        assertFalse(cluster.run("topics", "list").contains("in-order"));
    }

    /** An old leader would refuse the restored records, after {@code --replace} has deleted the topic. */
    private static void assertRestoreWaitsForTheLevel(TestCluster cluster) throws Exception {
        String refusal =
                cluster.attempt("backups", "restore", "latest", "--dry-run").err();
        assertTrue(refusal.contains("restores with consensus=jgroups-raft require feature level 18"), refusal);
    }

    /** The cluster has the newest level by now, and the broker that is asked has the other storage. */
    private static void assertNewDiskGetsStorage(String storage, TestCluster cluster) throws Exception {
        BrokerNode node = cluster.nodes().getLast();
        node.kill();
        Files.move(node.data(), node.data().resolveSibling("lost"));
        node.start("--join-addr", cluster.node(1).grpc());
        cluster.awaitReady(node);
        assertTrue(
                Files.readAllLines(node.data().resolve("broker.properties")).contains("storage=" + storage),
                node::logText);
    }

    private static void roll(TestCluster cluster, Image version, String... flags) throws Exception {
        for (BrokerNode node : cluster.nodes()) {
            restart(cluster, node, version, flags);
        }
    }

    /** The last broker is killed, so that the next version finds an unfinished journal. */
    private static void restart(TestCluster cluster, BrokerNode node, Image version, String... flags) throws Exception {
        if (node.equals(cluster.nodes().getLast())) {
            node.kill();
        } else {
            node.stop();
        }
        node.use(version);
        node.start(flags);
        cluster.awaitReady(node);
        awaitAllInSync(cluster);
    }

    /** Stops the broker with RocksDB, asks for the shared log, and starts the broker again. Returns what the command has said. */
    private static String convertRocksDb(TestCluster cluster) throws Exception {
        BrokerNode node = cluster.node(1);
        awaitAllInSync(cluster);
        node.stop();
        Image.Result result = Image.built()
                .run("storage", "convert", "--to", "rocksdb", node.data().toString());
        assertEquals(0, result.exit(), result.err());
        node.start(HOLD);
        cluster.awaitReady(node);
        awaitAllInSync(cluster);
        return result.out();
    }

    /** The first releases lack {@code /health/in-sync}. */
    private static void awaitAllInSync(TestCluster cluster) {
        try (GokafkaClient client = cluster.connect()) {
            Await.until(
                    "all replicas are in sync",
                    Kafka.TIMEOUT,
                    () -> client.brokers().cluster().topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(partition -> partition.leader().isPresent()
                                    && partition.available().containsAll(partition.replicas())));
        }
    }

    /**
     * A broker copies a log that it cannot read from the other brokers, and clients would notice nothing. A stopped or killed leader may have a few
     * records that no follower got. Quarantining those records is no repair. The log has the wording of both versions.
     */
    private static void assertNoRepair(BrokerNode node) {
        Pattern trouble = Pattern.compile(" ERROR | SEVERE |damaged|corrupt|set aside|quarantin");
        Pattern uncommittedEnd = Pattern.compile("lacks records of this replica; the last \\d{1,4} bytes are set aside"
                + "|is missing records held by this replica; quarantined the last \\d{1,4} bytes");
        assertEquals(
                List.of(),
                node.logText()
                        .lines()
                        .filter(trouble.asPredicate())
                        .filter(uncommittedEnd.asPredicate().negate())
                        .toList(),
                node.id());
    }
}
