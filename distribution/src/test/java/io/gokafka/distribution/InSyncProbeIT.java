package io.gokafka.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class InSyncProbeIT {
    /** A broker that wakes from a pause is in this state: it has not heard from the others, and has not noticed that yet. */
    @Test
    void aBrokerIsNotInSyncUntilTheOthersConfirmIt(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.ofThree(directory, Timing.RELAXED)) {
            BrokerNode probed = cluster.node(0);
            List<BrokerNode> others = cluster.nodes().subList(1, 3);
            cluster.awaitInSync(probed);
            for (BrokerNode other : others) {
                other.signal("STOP");
            }
            try {
                assertEquals(503, probed.status("/health/in-sync"));
            } finally {
                for (BrokerNode other : others) {
                    other.signal("CONT");
                }
            }
            cluster.nodes().forEach(cluster::awaitInSync);
        }
    }
}
