package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Feature;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * This version opens the single-broker data of every release. Each directory has one sample from before a clean shutdown
 * and one from before a SIGKILL.
 *
 * <p>The samples have:
 *
 * <ul>
 *   <li>Format 1, feature level 0: batches of each codec, a topic's settings, a group's offsets.
 *   <li>Format 2, feature level 6: also committed, aborted and open transactions; a user, an ACL and a quota.
 *   <li>Format 3, feature level 11: also a link, a schema, and a share group with a dead-letter record.
 *   <li>Format 4, feature level 15: also settings of brokers, a schema with metadata, a backup, and a tiered topic.
 *   <li>Format 5, feature level 17: also the identity of the object store, a schedule topic, and a protected topic.
 *   <li>Format 6, feature level 18: also a prefix with limits, a group's ACL, an ordered queue, and a link on JGroups-raft.
 *   <li>Format 7, feature level 19: also a restored offset.
 *   <li>Format 8, feature level 20: also a deleted topic's offsets, a deleted user, idempotency keys, and a job's receipt.
 * </ul>
 */
@Tag("ci")
@Execution(ExecutionMode.CONCURRENT)
class ReleasedDataIT {
    @TempDir
    private Path folder;

    @TempDir
    private static Path keys;

    @BeforeAll
    static void makeKeys() throws Exception {
        Image.built().secureInit(keys);
    }

    /** The two newest formats, which between them have each plugin. */
    @ParameterizedTest
    @CsvSource({"FORMAT_7, rocksdb, jgroups-raft", "FORMAT_8, file, builtin"})
    void allStateIsThereAndWorkGoesOn(Release release, String storage, String consensus) throws Exception {
        openAndResume(release, storage, consensus);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "FORMAT_1, file, jgroups",
        "FORMAT_1, rocksdb, jgroups",
        "FORMAT_2, file, jgroups",
        "FORMAT_2, rocksdb, jgroups",
        "FORMAT_3, file, jgroups",
        "FORMAT_3, rocksdb, jgroups",
        "FORMAT_3, file, jgroups-raft",
        "FORMAT_4, file, jgroups",
        "FORMAT_4, rocksdb, jgroups",
        "FORMAT_4, file, jgroups-raft",
        "FORMAT_5, file, jgroups",
        "FORMAT_5, rocksdb, jgroups",
        "FORMAT_5, file, jgroups-raft",
        "FORMAT_6, file, jgroups",
        "FORMAT_6, rocksdb, jgroups",
        "FORMAT_6, file, jgroups-raft",
        "FORMAT_7, file, jgroups",
        "FORMAT_8, rocksdb, jgroups-raft"
    })
    void theSameWithTheOtherDirectories(Release release, String storage, String consensus) throws Exception {
        openAndResume(release, storage, consensus);
    }

    private void openAndResume(Release release, String storage, String consensus) throws Exception {
        Path archive = release.archive(storage, consensus);
        if (SampleFolder.IS_RECORDING && !Files.exists(archive)) {
            record(release, storage, consensus);
        }
        try (SampleFolder brokers = new SampleFolder(folder, release, storage, consensus)) {
            brokers.unpack(archive);
            brokers.cluster.awaitReady(start(brokers.cluster, storage));
            brokers.startSource();
            brokers.awaitNewestLevel();
            brokers.data("killed").check();
            brokers.data("killed").resume();

            // This version also opens what it has made of the directory.
            brokers.cluster.node(0).kill();
            brokers.cluster.startAll();
            brokers.data("stopped").check();
        }
    }

    private void record(Release release, String storage, String consensus) throws Exception {
        try (SampleFolder brokers = new SampleFolder(folder.resolve("recorded"), release, storage, consensus)) {
            // Only the released broker gets the consensus setting. This version reads it from the directory.
            BrokerNode node =
                    brokers.cluster.add("storage=" + storage, "retention-time=none", "consensus=" + consensus);
            brokers.startRecording();
            brokers.data("stopped").write();
            node.stop();
            brokers.cluster.startAll();
            brokers.data("killed").write();
            brokers.finishRecording(release.archive(storage, consensus));
        }
    }

    private static BrokerNode start(TestCluster cluster, String storage, String... flags) throws Exception {
        BrokerNode node = cluster.add(
                Stream.concat(Stream.of("storage=" + storage), Stream.of(SampleFolder.noExpiry(Release.PREVIOUS)))
                        .toArray(String[]::new));
        cluster.allowLogins(keys.resolve("secure"));
        node.start(flags);
        return node;
    }

    @Test
    @Tag("long")
    void olderDataWithAHeldLevelWaitsForTheOperator() throws Exception {
        try (SampleFolder brokers = new SampleFolder(folder, Release.FORMAT_2, "file", "jgroups")) {
            TestCluster cluster = brokers.cluster;
            brokers.unpack(Release.FORMAT_2.archive("file", "jgroups"));
            BrokerNode node = start(cluster, "file", "--set", "hold-feature-level=true");
            Await.until(
                    node::logText,
                    Kafka.TIMEOUT,
                    () -> node.logText().contains("is set on node1. Run 'gokafka brokers raise-level'"));
            assertFalse(node.isReady());

            cluster.run("brokers", "raise-level", "" + Release.PREVIOUS.level);
            cluster.awaitReady(node);
            brokers.data("stopped").check();

            node.stop();
            node.use(Release.PREVIOUS.image());
            cluster.startAll();
            brokers.data("killed").check();
        }
    }

    @Test
    @Tag("long")
    void aHeldLevelRisesOnlyByACommand() throws Exception {
        try (SampleFolder brokers = new SampleFolder(folder, Release.PREVIOUS, "file", "jgroups")) {
            TestCluster cluster = brokers.cluster;
            brokers.unpack(Release.PREVIOUS.archive("file", "jgroups"));
            cluster.awaitReady(start(cluster, "file", "--set", "hold-feature-level=true"));
            int held = Release.PREVIOUS.level;
            int newest = FeatureLevel.NEWEST.number();
            Await.until(
                    "the hold is logged",
                    Kafka.TIMEOUT,
                    () -> cluster.node(0).logText().contains("hold-feature-level is set on node1"));
            assertTrue(cluster.attempt("brokers", "list").err().contains("hold-feature-level is set on node1"));
            assertTrue(cluster.attempt("status").out().contains("is holding the feature level at " + held));
            assertRefused("cannot be lowered", cluster.attempt("brokers", "raise-level", "5"));
            assertRefused("not 999", cluster.attempt("brokers", "raise-level", "999"));
            assertEquals(
                    "would raise the feature level from " + held + " to " + newest + "\n",
                    cluster.run("brokers", "raise-level", "" + newest, "--dry-run"));

            BrokerNode second = cluster.add();
            BrokerNode third = cluster.add();
            cluster.allowLogins(keys.resolve("secure"));
            second.start("--join-addr", cluster.node(0).grpc());
            third.start("--join-addr", cluster.node(0).grpc());
            cluster.nodes().forEach(cluster::awaitReady);
            cluster.awaitVoters(3);
            third.kill();
            assertRefused("node3 is not responding", cluster.attempt("brokers", "raise-level"));
            third.start();
            cluster.awaitReady(third);
            assertEquals(held, Release.levelOf(cluster));

            try (Admin admin = Kafka.of(cluster).admin()) {
                var update =
                        Map.of(Feature.LEVEL, new FeatureUpdate((short) newest, FeatureUpdate.UpgradeType.UPGRADE));
                Await.until(
                        "the leader reaches node3 again",
                        Kafka.TIMEOUT,
                        () -> cluster.attempt("brokers", "raise-level", "--dry-run")
                                        .exit()
                                == 0);
                Kafka.get(admin.updateFeatures(update, new UpdateFeaturesOptions())
                        .all());
            }
            brokers.awaitNewestLevel();
            assertTrue(cluster.run("brokers", "raise-level", "-b", second.grpc())
                    .startsWith("the cluster is already at feature level "));
        }
    }

    private static void assertRefused(String why, Image.Result result) {
        assertEquals(1, result.exit(), result::toString);
        assertTrue(result.err().contains(why), result::toString);
    }
}
