package io.gokafka.broker.lifecycle;

import static io.gokafka.broker.lifecycle.WholeBrokers.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.datadir.ConsensusFile;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which consensus whole brokers get. */
final class ConsensusChoiceTest {
    private static final String LIBRARY = "consensus=jgroups-raft";

    private static final String BUILTIN = "consensus=jgroups";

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
    void aNewClusterRunsJGroupsRaftAndItsDirectorySaysSo() {
        RunningBroker broker = brokers.ready("node1");
        assertEquals(LIBRARY, consensusOf(broker));
        assertEquals(Optional.of("jgroups-raft"), ConsensusFile.read(broker.dataDirectory()));
        broker.close();

        brokers.assertStartRefused("was created with " + LIBRARY, "node1", "consensus=builtin");
    }

    @Test
    void aClusterOfAnEarlierVersionKeepsTheBuiltInEngineWithoutASetting() throws IOException {
        brokers.ready("node1", "consensus=builtin").close();
        Files.delete(folder.resolve("node1/consensus"));

        RunningBroker founder = brokers.ready("node1");
        assertEquals(BUILTIN, consensusOf(founder));
        brokers.assertStartRefused("the cluster uses " + BUILTIN, "node2", joining(founder), LIBRARY);
        RunningBroker second = brokers.ready("node2", joining(founder));

        assertEquals(BUILTIN, consensusOf(second));
        assertEquals(Optional.of("jgroups"), ConsensusFile.read(second.dataDirectory()));
        assertEquals(BUILTIN, consensusOf(brokers.ready("node3", joining(second))));
    }

    @Test
    void aMisspelledOrRemovedSettingNamesTheRightOne() {
        brokers.assertStartRefused("consensus.window", "node1", "consensus.windo=8MiB");
        brokers.assertStartRefused(
                "was removed; use 'consensus.window' instead", "node1", "consensus.jgroups.window=8MiB");
        brokers.assertStartRefused(
                "was removed; use 'consensus.window' instead", "node1", "consensus.jgroups-raft.window=8MiB");
        brokers.assertStartRefused("was removed; delete it", "node1", "grpc-hide-subject-acls=true");
        brokers.assertStartRefused("use builtin", "node1", "consensus=built-in");
        for (String variable : List.of("GOKAFKA_CONSENSUS_JGROUPS_WINDOW", "GOKAFKA_CONSENSUS_JGROUPS_RAFT_WINDOW")) {
            ConfigException refusal = assertThrows(ConfigException.class, () -> load(Map.of(variable, "8MiB")));
            assertTrue(refusal.toString().contains("use 'GOKAFKA_CONSENSUS_WINDOW' instead"), refusal::toString);
        }
    }

    @Test
    void theFileBindsOnlyTheDirectoryOfAMember() throws IOException {
        Path file = Files.createDirectory(folder.resolve("node1")).resolve("consensus");
        Files.writeString(file, "gone");
        brokers.ready("node1").close();
        Files.writeString(file, "gone");

        brokers.assertStartRefused("node1 uses consensus=gone, so install that plugin", "node1");
    }

    @Test
    void aClustersPluginMustBeInstalled() {
        ConsensusChoice choice = load(Map.of()).consensuses().ofEmptyDirectory();

        ConfigException refusal = assertThrows(ConfigException.class, () -> choice.in(Optional.of("gone")));

        assertTrue(refusal.toString().contains("the cluster uses consensus=gone, so install"), refusal::toString);
    }

    @ParameterizedTest
    @CsvSource({"jgroups-raft", "jgroups"})
    void theClustersPluginAndItsSettingsAreDescribed(String plugin) {
        LoadedPlugins loaded = load(Map.of("GOKAFKA_CONSENSUS_WINDOW", "8MiB")).withConsensus(plugin);

        assertEquals(
                List.of("consensus=" + plugin, "consensus.window=8388608"), described(loaded, "consensus(.*window)?"));
    }

    @Test
    void builtinIsDescribedByItsStoredName() {
        assertEquals(List.of(BUILTIN), described(load(Map.of("GOKAFKA_CONSENSUS", "builtin")), "consensus"));
    }

    private static List<String> described(LoadedPlugins loaded, String names) {
        return loaded.settingsWith("file").describe().stream()
                .filter(entry -> entry.name().matches(names))
                .map(entry -> entry.name() + "=" + entry.value().orElseThrow())
                .toList();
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
