package io.gokafka.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.Record;
import io.gokafka.broker.metadata.decision.DelayRules;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.broker.topic.LoweredDelay;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LoweredDelayTest {
    private static final UUID ID = new UUID(1, 2);

    private final ClusterRecord.TopicCreated created = new ClusterRecord.TopicCreated(
            "t", ID, 1, Map.of("delivery.delay.ms", "1h"), List.of(List.of(new BrokerId("a"))));

    @Test
    void theMomentOfALowerDelaySurvivesASnapshot() {
        ClusterState state = new ClusterState();
        replay(state, new ClusterRecord.LevelRaised(FeatureLevel.NEWEST));
        replay(state, created);
        DelayRules.configure(new ClusterImage.Topic(created), Map.of(), 77).forEach(record -> replay(state, record));
        ClusterState restored = new ClusterState();
        restored.restore(state.image());
        assertEquals(
                new LoweredDelay(3_600_000, 77),
                restored.view().topic(ID).orElseThrow().loweredDelay());
    }

    private static void replay(ClusterState state, ClusterRecord record) {
        StateRecord stored = ClusterRecordCodec.encode(record);
        state.replay(new Record(0, 0, stored.key(), stored.value(), List.of()));
    }
}
