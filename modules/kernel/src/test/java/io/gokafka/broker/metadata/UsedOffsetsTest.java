package io.gokafka.broker.metadata;

import static io.gokafka.broker.metadata.Records.ids;
import static io.gokafka.broker.metadata.Records.topic;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.broker.metadata.ClusterRecord.EndsKept;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.decision.TopicDecisions;
import io.gokafka.broker.state.FeatureLevel;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class UsedOffsetsTest {
    private final ClusterState state = Records.state(new ClusterRecord.LevelRaised(FeatureLevel.REMOVALS));

    private void apply(ClusterRecord change) {
        Records.replay(state, List.of(ClusterRecordCodec.encode(change)));
    }

    private TopicCreated create(int id) {
        TopicCreated topic = topic("orders", id, 1, ids("a"), ids("a"));
        apply(topic);
        return topic;
    }

    private void delete(Long... ends) {
        Records.replay(state, TopicDecisions.delete(state, new DeleteTopic("orders"), List.of(ends)));
    }

    private void restore(int id, int source, Long... ends) {
        apply(used().onRestore(create(id), uuid(source), List.of(ends)));
    }

    private UsedOffsets used() {
        return state.view().usedOffsets();
    }

    @Test
    void aRestoreContinuesAfterTheHighestEndOfAllTopicsWithItsName() {
        create(1);
        apply(new ClusterRecord.LeaderChanged(uuid(1), 1, Records.id("a"), 6));
        delete(100L, 7L);
        create(2);
        delete(5L, 9L);
        restore(3, 1, 40L, 9L);

        assertEquals(List.of(new OffsetGap(40, 100)), used().gaps(uuid(3), 0));
        assertEquals(6, used().replacedTerm(uuid(3)));
        assertEquals(List.of(), used().gaps(uuid(3), 1));
        assertEquals(Optional.of(new OffsetGap(9, 9)), used().afterRestored(uuid(3), 1));
        assertEquals(Optional.empty(), used().afterRestored(uuid(3), 2));
    }

    @Test
    void aBackupOfARestoredTopicKeepsItsGapsAcrossASnapshot() {
        create(1);
        delete(100L, 0L);
        restore(2, 1, 40L, 0L);
        delete(130L, 0L);
        byte[] snapshot = state.image();
        state.restore(snapshot);
        assertArrayEquals(snapshot, state.image());

        restore(3, 2, 110L, 0L);
        assertEquals(List.of(new OffsetGap(40, 100), new OffsetGap(110, 130)), used().gaps(uuid(3), 0));
    }

    @Test
    void theOldestEndsAreForgotten() {
        for (String name : List.of("first", "second", "first", "third")) {
            apply(new EndsKept(name, Collections.nCopies(40_000, 1L), 1));
        }
        assertEquals(Set.of("first", "third"), used().ends().keySet());
    }

    @Test
    void nothingIsRecordedBelowTheFeatureLevel() {
        assertEquals(
                List.of(), UsedOffsets.onDeletion(Records.image(), new ClusterImage.Topic(create(1)), List.of(5L)));
    }
}
