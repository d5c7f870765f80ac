package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.Durability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JGroupsSettingsTest {
    @Test
    void aFrameLimitBelowTheMessageSizeIsRejected() {
        Settings settings = new Settings(Map.of("consensus.max-frame", "1MiB", "consensus.max-message", "2MiB"));
        ConfigException rejected = assertThrows(ConfigException.class, () -> JGroupsSettings.of(settings));
        assertTrue(String.valueOf(rejected.getMessage()).contains("consensus.max-message"));
    }

    @ParameterizedTest
    @CsvSource({"jgroups, jgroups-raft", "jgroups-raft, jgroups"})
    void theSharedKeyWinsOverThePluginsOwnPrefixAndThatOverTheOtherPrefix(String plugin, String other) {
        Map<String, String> values = new HashMap<>();
        int seconds = 10;
        for (String prefix : List.of("consensus." + other + ".", "consensus." + plugin + ".", "consensus.")) {
            values.put(prefix + "failure-timeout", ++seconds + "s");
            ConsensusContext context = new ConsensusContext(
                    "c",
                    new BrokerId("a"),
                    new HostPort("127.0.0.1", 1),
                    Map.of(),
                    Durability.SYNC,
                    new Settings(values));

            assertEquals(
                    seconds,
                    JGroupsSettings.of(plugin, context).failureTimeout().toSeconds(),
                    prefix);
        }
    }
}
