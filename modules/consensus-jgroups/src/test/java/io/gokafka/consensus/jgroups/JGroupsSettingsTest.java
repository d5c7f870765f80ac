package io.gokafka.consensus.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.Durability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JGroupsSettingsTest {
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
