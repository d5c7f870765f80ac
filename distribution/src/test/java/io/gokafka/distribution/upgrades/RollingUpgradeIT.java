package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.state.FeatureLevel;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades a cluster from the previous release without finalizing the upgrade, rolls it back, then upgrades it again and finalizes. Each
 * step is a rolling restart while a producer writes. The cluster has both storage engines, so the rollback fails if any plugin has written
 * something that the previous release cannot read.
 */
@Execution(ExecutionMode.CONCURRENT)
class RollingUpgradeIT {
    private static final String[] HOLD = {"--set", "hold-feature-level=true"};

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void thePreviousReleaseIsUpgradedAndRolledBack() throws Exception {
        upgradeAndRollBack(Release.PREVIOUS.defaultConsensus());
    }

    @Test
    @Tag("long")
    void theSameOnTheBuiltInEngine() throws Exception {
        upgradeAndRollBack("jgroups");
    }

    /** The broker with the lowest name proposes the cluster, and here either version gets that part. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {0, 1})
    void foundersOfDifferentVersionsFormOneCluster(int releasedNode) throws Exception {
        try (TestCluster cluster = new TestCluster(folder)) {
            List<BrokerNode> founders = List.of(cluster.add(), cluster.add(), cluster.add());
            founders.get(releasedNode).use(Release.PREVIOUS.image());
            String all = founders.stream().map(BrokerNode::grpc).collect(Collectors.joining(","));
            for (BrokerNode founder : founders) {
                founder.start("--join-addr", all);
            }
            founders.forEach(cluster::awaitReady);

            assertAllRun(Release.PREVIOUS.defaultConsensus(), cluster);
        }
    }

    /** Each start logs its plugin. */
    private static void assertAllRun(String consensus, TestCluster cluster) {
        Pattern start = Pattern.compile("Loaded consensus plugin ([\\w-]+)");
        for (BrokerNode node : cluster.nodes()) {
            List<String> plugins = start.matcher(node.logText())
                    .results()
                    .map(match -> match.group(1))
                    .distinct()
                    .toList();
            assertEquals(List.of(consensus), plugins, node::logText);
        }
    }

    private void upgradeAndRollBack(String consensus) throws Exception {
        Release release = Release.PREVIOUS;
        Image released = release.image();
        List<String> settings = new ArrayList<>(SampleBackup.settings(release.level, folder));
        settings.addAll(SampleTeam.settings(release.level, folder));
        if (!consensus.equals(release.defaultConsensus())) { // the released default has to survive without a setting
            settings.add("consensus=" + consensus);
        }
        try (TestCluster cluster = new TestCluster(folder, settings.toArray(String[]::new));
                TestCluster other = new TestCluster(Files.createDirectory(folder.resolve("source")))) {
            cluster.add().use(released);
            cluster.add("storage=file").use(released);
            cluster.add().use(released);
            cluster.allowLogins(released.secureInit(folder));
            cluster.startAll();
            other.add();
            other.startAll();
            Release.awaitLevel(cluster, release.level);
            Optional<TestCluster> source = Optional.of(other);
            SampleData before = new SampleData(cluster, "before", release.level, source);
            SampleData held = new SampleData(cluster, "held", release.level, source);
            before.write();
            Kafka kafka = Kafka.of(cluster);
            try (SteadyProducer producer = new SteadyProducer(kafka, kafka.topic(3))) {
                roll(cluster, Image.built(), HOLD);
                before.check();
                held.write();
                assertEquals(release.level, Release.levelOf(cluster));

                roll(cluster, released);
                before.check();
                held.check();
                held.resume();

                roll(cluster, Image.built(), HOLD);
                Await.until(
                        "the level can be raised",
                        Kafka.TIMEOUT,
                        () -> cluster.attempt("brokers", "raise-level").exit() == 0);
                Release.awaitLevel(cluster, FeatureLevel.NEWEST.number());
                before.resume();
                assertEquals(producer.finish(), producer.stored(kafka));
            }
            cluster.nodes().forEach(RollingUpgradeIT::assertNoRepair);
            assertNewDiskGetsStorage(release.defaultStorage(), cluster);
            assertAllRun(consensus, cluster);
        }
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
        cluster.nodes().forEach(cluster::awaitInSync);
    }

    /**
     * A broker copies a log that it cannot read from the other brokers, and clients would notice nothing. A stopped or killed leader may have a few
     * records that no follower got. Quarantining those records is no repair.
     */
    private static void assertNoRepair(BrokerNode node) {
        Pattern trouble = Pattern.compile(" ERROR | SEVERE |damaged|corrupt|quarantin");
        Pattern uncommittedEnd =
                Pattern.compile("is missing records held by this replica; quarantined the last \\d{1,4} bytes");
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
