package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Feature;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Child;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
 * This version opens the data directories that the released versions have written. Each directory has one sample from
 * before an orderly stop, and one sample from before a SIGKILL. With {@code -Dgokafka.release=true}, the released
 * version first writes each directory that is missing.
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
 * </ul>
 */
@Tag("ci")
@Execution(ExecutionMode.CONCURRENT)
class ReleasedDataIT {
    private static final Path STORED = Path.of("src/test/resources/released/data");

    /** The directories get older with each run, and nothing in them may expire. */
    private static final List<String> NO_EXPIRY =
            List.of("retention-time=none", "offsets-retention=3650d", "transactional-id-expiration=3650d");

    @TempDir
    private Path folder;

    @TempDir
    private static Path keys;

    @BeforeAll
    static void makeKeys() throws Exception {
        Image.built().secureInit(keys);
    }

    /** The latest format with each plugin. */
    @ParameterizedTest
    @CsvSource({"FORMAT_7, rocksdb, jgroups-raft", "FORMAT_7, file, jgroups"})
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
        "FORMAT_6, file, jgroups-raft"
    })
    void theSameWithTheOtherDirectories(Release release, String storage, String consensus) throws Exception {
        openAndResume(release, storage, consensus);
    }

    private void openAndResume(Release release, String storage, String consensus) throws Exception {
        Path archive = archive(release, storage, consensus);
        if (Boolean.getBoolean("gokafka.release") && !Files.exists(archive)) {
            try (Brokers brokers = new Brokers(folder.resolve("written"), release, storage, consensus)) {
                brokers.writeTo(archive);
            }
        }
        try (Brokers brokers = new Brokers(folder, release, storage, consensus)) {
            brokers.open(archive);
            brokers.awaitNewestLevel();
            brokers.samples().getLast().check();
            brokers.samples().getLast().resume();

            // This version also opens what this version has made of the directory.
            brokers.cluster.node(0).kill();
            brokers.cluster.startAll();
            brokers.samples().getFirst().check();
        }
    }

    @Test
    void aHeldLevelRisesOnlyByACommand() throws Exception {
        try (Brokers brokers = new Brokers(folder, Release.FORMAT_2, "file", "jgroups")) {
            TestCluster cluster = brokers.cluster;
            brokers.open(archive(Release.FORMAT_2, "file", "jgroups"), "--set", "hold-feature-level=true");
            Await.until(
                    "the hold is logged",
                    Kafka.TIMEOUT,
                    () -> cluster.node(0).logText().contains("hold-feature-level is set on node1"));
            assertTrue(cluster.attempt("brokers", "list").err().contains("hold-feature-level is set on node1"));
            assertTrue(cluster.attempt("status").out().contains("is holding the feature level at 6"));
            assertRefused("raise-level", cluster.attempt("brokers", "drain", "node1"));
            assertRefused("cannot be lowered", cluster.attempt("brokers", "raise-level", "5"));
            assertRefused("not 999", cluster.attempt("brokers", "raise-level", "999"));
            assertEquals(
                    "would raise the feature level from 6 to 8\n",
                    cluster.run("brokers", "raise-level", "8", "--dry-run"));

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
            assertEquals(6, Release.levelOf(cluster));

            try (Admin admin = Kafka.of(cluster).admin()) {
                var update = Map.of(Feature.LEVEL, new FeatureUpdate((short) 7, FeatureUpdate.UpgradeType.UPGRADE));
                Await.until(
                        "the leader reaches node3 again",
                        Kafka.TIMEOUT,
                        () -> cluster.attempt("brokers", "raise-level", "--dry-run")
                                        .exit()
                                == 0);
                Kafka.get(admin.updateFeatures(update, new UpdateFeaturesOptions())
                        .all());
            }
            assertTrue(cluster.run("brokers", "raise-level", "-b", second.grpc())
                    .startsWith("raised the feature level from 7 to "));
            brokers.awaitNewestLevel();
            assertTrue(cluster.run("brokers", "raise-level").startsWith("the cluster is already at feature level "));
        }
    }

    private static void assertRefused(String why, Image.Result result) {
        assertEquals(1, result.exit(), result::toString);
        assertTrue(result.err().contains(why), result::toString);
    }

    private static Path archive(Release release, String storage, String consensus) {
        return STORED.resolve(
                String.join("-", release.name().toLowerCase(Locale.ROOT).replace('_', '-'), storage, consensus)
                        + ".tar.gz");
    }

    private static void tar(String... arguments) throws Exception {
        Child.Result result = Child.run(
                "",
                Map.of(),
                Stream.concat(Stream.of("tar"), Stream.of(arguments)).toList());
        assertEquals(0, result.exit(), result.output());
    }

    /** One broker, and a second cluster of one broker as the source of its links. */
    private static final class Brokers implements AutoCloseable {
        private final Path root;
        private final Release release;
        private final String consensus;
        private final TestCluster cluster;
        private final Optional<TestCluster> source;

        Brokers(Path root, Release release, String storage, String consensus) throws Exception {
            this.root = root;
            this.release = release;
            List<String> settings = new ArrayList<>(List.of("storage=" + storage));
            this.consensus = consensus;
            settings.addAll(SampleBackup.settings(release.level, root));
            settings.addAll(SampleTeam.settings(release.level, root));
            cluster =
                    new TestCluster(Files.createDirectories(root.resolve("cluster")), settings.toArray(String[]::new));
            source = release.level >= SampleData.LINKS && release.keepsOffsets(consensus)
                    ? Optional.of(
                            new TestCluster(Files.createDirectories(root.resolve("source")), "storage=" + storage))
                    : Optional.empty();
        }

        private List<TestCluster> all() {
            return Stream.concat(Stream.of(cluster), source.stream()).toList();
        }

        List<SampleData> samples() {
            return Stream.of("stopped", "killed")
                    .map(name -> new SampleData(cluster, name, release.level, source))
                    .toList();
        }

        void writeTo(Path archive) throws Exception {
            // Only the released broker gets the setting. The new broker reads the consensus from its directory.
            for (TestCluster each : all()) {
                each.add("retention-time=none", "consensus=" + consensus).use(release.image());
            }
            if (release.level >= SampleData.USERS) {
                cluster.allowLogins(release.image().secureInit(root));
            }
            for (TestCluster each : all()) {
                each.startAll();
            }
            Await.until("the level is raised", Kafka.TIMEOUT, () -> Release.levelOf(cluster) == release.level);
            samples().getFirst().write();
            cluster.node(0).stop();
            cluster.startAll();
            samples().getLast().write();
            close();
            Files.createDirectories(STORED);
            // The brokers' and RocksDB's own logs name the machine. Certificates expire.
            tar(
                    "-czf",
                    archive.toString(),
                    "--owner=0",
                    "--group=0",
                    "--exclude=node1.log",
                    "--exclude=LOG*",
                    "--exclude=secure",
                    "-C",
                    root.toString(),
                    ".");
        }

        void open(Path archive, String... flags) throws Exception {
            tar("-xzf", archive.toString(), "-C", root.toString());
            for (TestCluster each : all()) {
                each.add(NO_EXPIRY.toArray(String[]::new));
            }
            cluster.allowLogins(keys.resolve("secure"));
            for (TestCluster each : all()) {
                each.node(0).start(flags);
            }
            all().forEach(each -> each.awaitReady(each.node(0)));
        }

        void awaitNewestLevel() {
            Await.until(
                    "the level is raised",
                    Kafka.TIMEOUT,
                    () -> Release.levelOf(cluster) == FeatureLevel.NEWEST.number());
        }

        @Override
        public void close() {
            all().forEach(TestCluster::close);
        }
    }
}
