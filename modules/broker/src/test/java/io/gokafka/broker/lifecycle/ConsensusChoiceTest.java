package io.gokafka.broker.lifecycle;

import static io.gokafka.broker.lifecycle.WholeBrokers.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.fake.Logged;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which consensus whole brokers get. */
final class ConsensusChoiceTest {
    private static final String LIBRARY = "consensus=jgroups-raft";

    private final Path folder;
    private final Plugins plugins = Plugins.discover(List.of());
    private final WholeBrokers brokers;

    ConsensusChoiceTest(@TempDir Path folder) {
        this.folder = folder;
        brokers = new WholeBrokers(folder, plugins).withFeatures(List.of());
    }

    @AfterEach
    void close() {
        brokers.close();
    }

    @Test
    void aDirectoryKeepsItsConsensusAndToleratesSettingsOfTheOther() {
        brokers.ready("node1", LIBRARY).close();
        brokers.assertStartRefused("was written by " + LIBRARY, "node1", "consensus=jgroups");
        brokers.assertStartRefused("consensus.jgroups-raft.window", "node1", "consensus.jgroups-raft.windo=8MiB");

        try (Logged logged = Logged.of(ConsensusPlugins.class)) {
            assertEquals(
                    LIBRARY,
                    consensusOf(brokers.ready(
                            "node1", "consensus.jgroups.window=8MiB", "consensus.jgroups-raft.window=8MiB")));
            assertEquals(1, logged.count("has no effect"));
        }
    }

    @Test
    void aNewMemberTakesTheConsensusOfItsClusterUnlessItHasSetAnother() {
        RunningBroker founder = brokers.ready("node1", LIBRARY);
        brokers.assertStartRefused("the cluster has " + LIBRARY, "node2", joining(founder), "consensus=jgroups");

        RunningBroker second = brokers.ready("node2", joining(founder));

        assertEquals(LIBRARY, consensusOf(second));
        assertEquals(Optional.of("jgroups-raft"), ConsensusFile.read(second.dataDirectory()));
        assertEquals(LIBRARY, consensusOf(brokers.ready("node3", joining(second))));
    }

    @Test
    void theFileBindsOnlyTheDirectoryOfAMember() throws IOException {
        Path file = Files.createDirectory(folder.resolve("node1")).resolve("consensus");
        Files.writeString(file, "gone");
        brokers.ready("node1").close();
        Files.writeString(file, "gone");

        brokers.assertStartRefused("node1 has consensus=gone, so install that plugin", "node1");
    }

    @Test
    void aClustersPluginMustBeInstalled() {
        ConsensusChoice choice = load(Map.of()).consensuses().ofEmptyDirectory();

        ConfigException refusal = assertThrows(ConfigException.class, () -> choice.in(Optional.of("gone")));

        assertTrue(refusal.toString().contains("the cluster has consensus=gone, so install"), refusal::toString);
    }

    @Test
    void theClustersPluginGetsItsSettingsAndIsDescribed() {
        LoadedPlugins loaded =
                load(Map.of("GOKAFKA_CONSENSUS_JGROUPS_RAFT_WINDOW", "8MiB")).withConsensus("jgroups-raft");

        assertEquals("8MiB", loaded.settings().values().get("consensus.jgroups-raft.window"));
        assertEquals(
                List.of(LIBRARY, "consensus.jgroups-raft.window=8388608"),
                loaded.settingsWith("file").describe().stream()
                        .filter(entry -> entry.name().matches("consensus(.*window)?"))
                        .map(entry -> entry.name() + "=" + entry.value().orElseThrow())
                        .toList());
    }

    private LoadedPlugins load(Map<String, String> environment) {
        return LoadedPlugins.load(
                ConfigLoader.load(Optional.empty(), environment, Map.of("data-dir", folder.toString())),
                plugins,
                List.of());
    }

    private String consensusOf(RunningBroker broker) {
        return Await.result(brokers.submit(broker, new DescribeBroker()))
                .plugins()
                .get(1);
    }
}
