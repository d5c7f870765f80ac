package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.SmallDisk;
import io.gokafka.distribution.TestCluster;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The conversion of the legacy RocksDB layout, when something goes wrong. {@link ReleasedDataIT} covers the normal case. */
@Tag("long")
class LegacyLayoutIT {
    /** In the uncompressed batch of {@link SampleData}. */
    private static final String RECORD = "none".repeat(100);

    @TempDir
    private Path folder;

    /** The previous release still writes the legacy layout in directories that have it. */
    @Test
    void damagedBrokersAreRepairedDuringARollingUpgradeThatIsRolledBack() throws Exception {
        Image previous = Release.PREVIOUS.image();
        Path secure = previous.secureInit(Files.createDirectory(folder.resolve("keys")));
        try (StoredCluster stored = StoredCluster.unpack(ClusterSample.FORMAT_3_RAFT, folder, secure)) {
            TestCluster cluster = stored.cluster();
            for (BrokerNode node : cluster.nodes()) {
                node.use(previous);
                node.start(stored.releasedFlags());
            }
            cluster.nodes().forEach(cluster::awaitReady);
            Release.awaitLevel(cluster, Release.PREVIOUS.level);
            cluster.nodes().forEach(cluster::awaitInSync);

            cluster.node(0).stop();
            corruptRecord(cluster.node(0).data());
            restart(cluster, cluster.node(0), Image.built());
            assertLogged(cluster.node(0), "is corrupt and was quarantined");

            cluster.node(1).stop();
            Files.writeString(cluster.node(1).data().resolve("storage/damaged"), "bad block");
            restart(cluster, cluster.node(1), Image.built());
            assertLogged(cluster.node(1), "all of it was quarantined");

            cluster.node(2).kill();
            restart(cluster, cluster.node(2), Image.built());
            assertLogged(cluster.node(2), "and verified the result");
            stored.check();

            for (BrokerNode node : cluster.nodes()) {
                node.stop();
                assertTrue(Files.isRegularFile(node.data().resolve("storage/db")));
                restart(cluster, node, previous);
            }
            stored.check();
            stored.checkLaggingCopy();
        }
    }

    private static void restart(TestCluster cluster, BrokerNode node, Image image) throws IOException {
        node.use(image);
        node.start("--set", "hold-feature-level=true");
        cluster.awaitReady(node);
        cluster.nodes().forEach(cluster::awaitInSync);
    }

    @Test
    void aSingleBrokerKeepsACorruptPartitionOfflineAndItsOtherRecordsReadable() throws Exception {
        try (SampleFolder brokers = new SampleFolder(folder, Release.FORMAT_1, "rocksdb", "jgroups")) {
            BrokerNode node = unpack(brokers);
            String data = node.data().toString();
            corruptRecord(node.data());
            Image.Result recover = Image.built().run("storage", "recover", data);
            assertTrue(recover.err().contains("storage convert --to rocksdb"), recover::toString);
            assertEquals(1, Image.built().run("storage", "verify", data).exit());

            node.start();
            brokers.cluster.awaitReady(node);
            assertLogged(node, "is corrupt; leaving its log untouched");
            brokers.data("killed").check();
            node.stop();

            Matcher log =
                    Pattern.compile("log (\\S+) is damaged: the conversion").matcher(node.logText());
            assertTrue(log.find(), node::logText);
            Image.Result dump = Image.built().run("storage", "dump", data, "--log", log.group(1), "--records");
            assertEquals(1, dump.exit(), dump::toString);
            assertTrue(dump.out().contains("zstdzstd"), dump::toString);
            assertTrue(Files.isDirectory(node.data().resolve("storage/db~damaged")));
        }
    }

    @Test
    void theConvertCommandConvertsAheadOfStartup() throws Exception {
        try (SampleFolder brokers = new SampleFolder(folder, Release.FORMAT_1, "rocksdb", "jgroups")) {
            BrokerNode node = unpack(brokers);
            String data = node.data().toString();
            Image.Result inspected = Image.built().run("storage", "inspect", data);
            assertEquals(0, inspected.exit(), inspected::toString);
            Image.Result refused = Image.built().run("storage", "convert", "--to", "file", data);
            assertTrue(refused.err().contains("storage convert --to rocksdb"), refused::toString);

            Image.Result converted = Image.built().run("storage", "convert", "--to", "rocksdb", data);

            assertTrue(converted.out().contains("to the current format and verified the result"), converted::toString);
            assertEquals(
                    inspected.out(),
                    Image.built().run("storage", "inspect", data).out());
            node.start();
            brokers.cluster.awaitReady(node);
            brokers.data("stopped").check();
        }
    }

    @Test
    void aFullDiskStopsTheBrokerWithTheMissingBytes() throws Exception {
        SmallDisk.assumePossible();
        try (SampleFolder brokers = new SampleFolder(folder, Release.FORMAT_1, "rocksdb", "jgroups")) {
            BrokerNode node = unpack(brokers);
            Path data = Files.move(node.data(), folder.resolve("copy"));
            node.onSmallDisk(32).beginNearlyFull(data);
            node.start();
            Await.until(node::logText, TestCluster.TIMEOUT, () -> !node.isRunning());
            assertEquals(1, node.exitCode().orElseThrow(), node::logText);
            assertTrue(
                    Pattern.compile("about 4[0-9]{6} more bytes are needed")
                            .matcher(node.logText())
                            .find(),
                    node::logText);
        }
    }

    private static BrokerNode unpack(SampleFolder brokers) throws Exception {
        brokers.unpack(Release.FORMAT_1.archive("rocksdb", "jgroups"));
        return brokers.cluster.add(
                Stream.concat(Stream.of("storage=rocksdb"), Stream.of(SampleFolder.noExpiry(Release.FORMAT_1)))
                        .toArray(String[]::new));
    }

    private static void assertLogged(BrokerNode node, String text) {
        Await.until(node::logText, TestCluster.TIMEOUT, () -> node.logText().contains(text));
    }

    /** A batch moves from the write-ahead log to a blob file when its broker restarts. */
    private static void corruptRecord(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("storage/db"))) {
            for (Path blob :
                    files.filter(file -> file.toString().endsWith(".blob")).toList()) {
                String bytes = Files.readString(blob, StandardCharsets.ISO_8859_1);
                Files.writeString(blob, bytes.replace(RECORD, RECORD.replace('o', 'i')), StandardCharsets.ISO_8859_1);
            }
        }
    }
}
