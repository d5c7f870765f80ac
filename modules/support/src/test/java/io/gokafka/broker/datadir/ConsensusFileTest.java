package io.gokafka.broker.datadir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsensusFileTest {
    private static final BrokerId SELF = new BrokerId("a");

    @TempDir
    Path path;

    @Test
    void eachNewDirectoryNamesItsConsensus() {
        start("jgroups");

        assertEquals(Optional.of("jgroups"), ConsensusFile.read(path));
    }

    @Test
    void directoryWithoutTheFileHasTheBuiltInEngine() throws IOException {
        startEarlierVersion();

        assertRefused(
                "jgroups-raft", "with consensus=jgroups (builtin), not consensus=jgroups-raft: set consensus=jgroups,");
        assertEquals(Optional.empty(), ConsensusFile.read(path));
        start("jgroups");
        assertEquals(Optional.of("jgroups"), ConsensusFile.read(path));
    }

    @Test
    void directoryOfJGroupsRaftRefusesTheBuiltInEngine() {
        start("jgroups-raft");

        assertRefused(
                "jgroups", "with consensus=jgroups-raft, not consensus=jgroups (builtin): set consensus=jgroups-raft,");
        start("jgroups-raft");
    }

    @Test
    void directoryThatAnEarlierVersionWroteWithAnotherPluginOpens() throws IOException {
        startEarlierVersion();

        start("custom");

        assertRefused("jgroups", "was created with consensus=custom");
    }

    @Test
    void directoryWithoutAClusterTakesAnyConsensus() {
        try (DataDirectory directory = DataDirectory.open(path, SELF)) {
            ConsensusFile.write(directory, "jgroups-raft");
        }

        start("jgroups");

        assertRefused("jgroups-raft", "was created with consensus=jgroups (builtin),");
    }

    private void startEarlierVersion() throws IOException {
        start("jgroups");
        Files.delete(path.resolve("consensus"));
    }

    private void start(String consensus) {
        try (DataDirectory directory = DataDirectory.open(path, SELF)) {
            ConsensusFile.check(directory, consensus);
            ConsensusFile.write(directory, consensus);
            directory.store(new Identity("cluster", SELF, directory.directoryId(), "file", List.of(SELF), Map.of()));
        }
    }

    private void assertRefused(String consensus, String reason) {
        String message = String.valueOf(
                assertThrows(ConfigException.class, () -> start(consensus)).getMessage());
        assertTrue(message.contains(reason), message);
    }
}
