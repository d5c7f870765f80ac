package io.gokafka.broker.lifecycle;

import static io.gokafka.broker.lifecycle.WholeBrokers.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.fake.Logged;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which storage whole brokers get. */
final class StorageChoiceTest {
    private static final String HOLD = "hold-feature-level=true";

    private final Path folder;
    private final Plugins plugins = Plugins.discover(List.of());
    private final WholeBrokers brokers;

    StorageChoiceTest(@TempDir Path folder) {
        this.folder = folder;
        brokers = new WholeBrokers(folder, plugins).withFeatures(List.of());
    }

    @AfterEach
    void close() {
        brokers.close();
    }

    @ParameterizedTest
    @CsvSource({"file, rocksdb", "rocksdb, file"})
    void aDirectoryKeepsItsStorageAndToleratesSettingsOfTheOther(String storage, String other) {
        brokers.ready("node1", "storage=" + storage).close();
        brokers.assertStartRefused("was written by storage=" + storage, "node1", "storage=" + other);
        brokers.assertStartRefused(
                "storage." + other + ".max-open-files", "node1", "storage." + other + ".max-open-file=500");

        try (Logged logged = Logged.of(StoragePlugins.class)) {
            assertStorage(storage, brokers.ready("node1", "storage." + other + ".max-open-files=500"));
            assertEquals(1, logged.count("have no effect"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "rocksdb"})
    void onlyTheStorageInUseIsDescribed(String storage) {
        LoadedConfig config = ConfigLoader.load(
                Optional.empty(),
                Map.of("GOKAFKA_STORAGE_FILE_MAX_OPEN_FILES", "500", "GOKAFKA_STORAGE_ROCKSDB_MAX_OPEN_FILES", "500"),
                Map.of());

        List<String> described =
                LoadedPlugins.load(config, plugins, List.of()).settingsWith(storage).describe().stream()
                        .filter(entry -> entry.name().matches("storage(.*max-open-files)?"))
                        .map(entry -> entry.name() + "=" + entry.value().orElseThrow() + " " + entry.source())
                        .toList();

        assertEquals(
                List.of("storage=" + storage + " DEFAULT", "storage." + storage + ".max-open-files=500 BROKER"),
                described);
    }

    /** The default outlives a restart, and a member with another storage does not change the default. */
    @Test
    @Tag("ci")
    void aNewClusterGivesTheSharedLogToNewMembers() {
        brokers.ready("node1", HOLD).close();
        RunningBroker founder = brokers.ready("node1");
        RunningBroker tuned = brokers.ready("node2", joining(founder), "storage.file.journal=1MiB");

        assertStorage("rocksdb", founder);
        assertStorage("file", tuned);
        assertStorage("rocksdb", brokers.ready("node3", joining(tuned), HOLD));
    }

    @Test
    @Tag("ci")
    void aClusterOfAnEarlierVersionGivesFileWhateverItsMembersHave() throws IOException {
        brokers.ready("node1", "storage=rocksdb").close();
        Files.delete(folder.resolve("node1/default-storage"));

        assertStorage(
                "file", brokers.ready("node2", joining(brokers.ready("node1")), "storage.rocksdb.max-open-files=500"));
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"hold-feature-level=false, rocksdb", "hold-feature-level=true, rocksdb", "storage=file, file"})
    void foundersAgree(String ofSecond, String expected) {
        String one = "127.0.0.1:" + FreePorts.next();
        String two = "127.0.0.1:" + FreePorts.next();
        String both = "join-addr=" + one + "," + two;
        CompletableFuture<RunningBroker> first = CompletableFuture.supplyAsync(
                () -> brokers.ready("node1", both, "grpc-addr=" + one), Thread::startVirtualThread);

        assertStorage(expected, brokers.ready("node2", both, "grpc-addr=" + two, ofSecond));
        assertStorage(expected, Await.result(first));
    }

    /** As after a kill during the first start. */
    @ParameterizedTest
    @ValueSource(strings = {"file", "rocksdb"})
    void filesWithoutAnIdentityKeepTheirStorage(String storage) throws IOException {
        Path logs = Files.createDirectories(folder.resolve("node1").resolve(Identity.FIRST_FOLDER));
        try (Storage opened =
                plugins.storage(storage).open(new StorageContext(logs, Settings.defaults(), Clock.systemUTC()))) {
            opened.open(LogId.CLUSTER, LogConfig.DEFAULT).close();
        }

        assertStorage(storage, brokers.ready("node1"));
    }

    @Test
    void aFailedFirstStartLeavesNoStorage() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            brokers.assertStartRefused(
                    "cannot listen", "node1", "storage=rocksdb", "raft-addr=127.0.0.1:" + taken.getLocalPort());
        }

        assertFalse(Files.exists(folder.resolve("node1").resolve(Identity.FIRST_FOLDER)));
    }

    private void assertStorage(String expected, RunningBroker broker) {
        assertEquals(
                "storage=" + expected,
                Await.result(brokers.submit(broker, new DescribeBroker()))
                        .plugins()
                        .getFirst());
        assertEquals(
                expected.equals("rocksdb"), Files.exists(broker.dataDirectory().resolve("storage/checkpoint.1")));
    }
}
