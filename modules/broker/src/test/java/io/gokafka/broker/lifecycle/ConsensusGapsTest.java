package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.broker.fake.Logged;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.consensus.builtin.BuiltinProvider;
import io.gokafka.tck.consensus.BareConsensusProvider;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a starting broker says of its consensus plugin. */
final class ConsensusGapsTest {
    /** Found by {@code META-INF/services}. */
    public static final class Bare extends BareConsensusProvider {
        public Bare() {
            super(new BuiltinProvider());
        }
    }

    @Test
    void brokerNamesTheFeaturesThatItsPluginLacks(@TempDir Path folder) {
        try (WholeBrokers brokers = new WholeBrokers(folder, Plugins.discover(List.of())).withFeatures(List.of());
                Logged logged = Logged.of(ConsensusGaps.class)) {
            brokers.ready("complete");
            assertEquals(0, logged.count("consensus=jgroups does not implement"));

            brokers.ready("stripped", "consensus=bare");
            assertEquals(ConsensusAbility.values().length, logged.count("consensus=bare does not implement"));
            assertEquals(
                    1,
                    logged.count("bare does not implement proposeAt and canProposeAt: restores, links and standbys"));
        }
    }
}
