package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Child;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What one sample archive holds: a cluster, its object store, and a single broker as the source of its links. */
final class SampleFolder implements AutoCloseable {
    /** With {@code -Dgokafka.release=true}, the released version first records each archive that is missing. */
    static final boolean IS_RECORDING = Boolean.getBoolean("gokafka.release");

    /** The caller adds its brokers. */
    final TestCluster cluster;

    private final Path root;
    private final Release release;
    private final String consensus;
    private final Optional<TestCluster> source;

    SampleFolder(Path root, Release release, String sourceStorage, String consensus) throws Exception {
        this.root = root;
        this.release = release;
        this.consensus = consensus;
        List<String> settings = new ArrayList<>(SampleBackup.settings(release.level, root));
        settings.addAll(SampleTeam.settings(release.level, root));
        settings.addAll(SampleIdempotencyKeys.settings(release.level));
        cluster = new TestCluster(Files.createDirectories(root.resolve("cluster")), settings.toArray(String[]::new));
        source = release.level >= SampleData.LINKS && release.keepsOffsets(consensus)
                ? Optional.of(
                        new TestCluster(Files.createDirectories(root.resolve("source")), "storage=" + sourceStorage))
                : Optional.empty();
    }

    /** The samples get older with each run, and nothing in them may expire. The release accepts these settings too. */
    static String[] noExpiry(Release release) {
        List<String> settings = new ArrayList<>(List.of("retention-time=none", "offsets-retention=3650d"));
        if (release.level >= SampleData.TRANSACTIONS) {
            settings.add("transactional-id-expiration=3650d");
        }
        return settings.toArray(String[]::new);
    }

    SampleData data(String name) {
        return new SampleData(cluster, name, release.level, source);
    }

    /** Bootstraps both clusters with the released version. */
    void startRecording() throws Exception {
        cluster.nodes().forEach(node -> node.use(release.image()));
        if (release.level >= SampleData.USERS) {
            cluster.allowLogins(release.image().secureInit(root));
        }
        cluster.startAll();
        if (source.isPresent()) {
            source.get().add("retention-time=none", "consensus=" + consensus).use(release.image());
            source.get().startAll();
        }
        Release.awaitLevel(cluster, release.level);
    }

    /** Kills all brokers and archives their data. */
    void finishRecording(Path archive) throws Exception {
        close();
        // The brokers' and RocksDB's own logs name the machine, and certificates expire. The reserve is 2 MiB of random
        // bytes, which a broker recreates.
        tar(
                "-czf",
                archive.toString(),
                "--owner=0",
                "--group=0",
                "--exclude=node?.log",
                "--exclude=LOG*",
                "--exclude=secure",
                "--exclude=reserve",
                "-C",
                root.toString(),
                ".");
    }

    void unpack(Path archive) throws Exception {
        tar("-xzf", archive.toString(), "-C", root.toString());
    }

    /** Starts this version on the unpacked source, if the sample has one. */
    void startSource() throws Exception {
        if (source.isPresent()) {
            source.get().add(noExpiry(release));
            source.get().startAll();
        }
    }

    void awaitNewestLevel() {
        Release.awaitLevel(cluster, FeatureLevel.NEWEST.number());
    }

    private static void tar(String... arguments) throws Exception {
        Child.Result result = Child.run(
                "",
                Map.of(),
                Stream.concat(Stream.of("tar"), Stream.of(arguments)).toList());
        assertEquals(0, result.exit(), result.output());
    }

    @Override
    public void close() {
        cluster.close();
        source.ifPresent(TestCluster::close);
    }
}
