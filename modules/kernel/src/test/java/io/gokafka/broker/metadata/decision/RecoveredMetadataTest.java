package io.gokafka.broker.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code RecoveryTest} covers the rest, on real files. */
final class RecoveredMetadataTest {
    private static final BrokerId A = Records.id("a");

    @Test
    void aSurvivorThatWasDrainedOrGivenUpIsBackInService() {
        ClusterState state = Records.state(
                new ClusterRecord.LevelRaised(FeatureLevel.BASE),
                Records.broker("a", 1),
                Records.broker("b", 2),
                new ClusterRecord.DrainSet(A, true),
                new ClusterRecord.LossSet(A, true));

        RecoveredMetadata.apply(state, new RecoveredMetadata.Decided(List.of(A), 1 << 20, 1, (_, _) -> List.of(A)));

        assertEquals(Set.of(), state.view().outOfService().drained());
        assertEquals(Set.of(), state.view().outOfService().lost());
    }
}
