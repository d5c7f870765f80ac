package io.gokafka.broker.metadata.control;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.ids;
import static io.gokafka.broker.metadata.Records.state;
import static io.gokafka.broker.metadata.Records.topic;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord.PinsSet;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRemoved;
import io.gokafka.broker.metadata.ClusterRecord.DrainSet;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecord.LossSet;
import io.gokafka.broker.metadata.ClusterRecord.TopicDeleted;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.metadata.decision.BulkMoveDecisions;
import io.gokafka.broker.metadata.decision.ClusterDecisions;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeFounding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BalanceImageTest {
    private static final LevelRaised NEWEST = new LevelRaised(FeatureLevel.NEWEST);

    @Test
    void onlyAClusterThatHadTheLevelBeforeItsFirstBrokerIsNew() {
        assertEquals(Mode.ON, restored(state(NEWEST, broker("a", 1))).mode());
        assertEquals(Mode.NOT_STARTED, restored(state(broker("a", 1), NEWEST)).mode());
        ClusterState founded = state();
        Records.replay(
                founded,
                ClusterDecisions.found(
                        founded,
                        List.of(new DescribeFounding.Founder(id("a"), uuid(1), Records.endpoints(1))),
                        FeatureLevel.NEWEST));
        assertEquals(Mode.ON, restored(founded).mode());
    }

    @Test
    void marksGoIntoTheSnapshotAndEndWithTheirBrokerOrTopic() {
        ClusterState state = state(
                broker("a", 1),
                topic("t", 1, 1, ids("a"), ids("a")),
                new PinsSet(uuid(1), List.of(1), true),
                new DrainSet(id("a"), true),
                new LossSet(id("a"), true));
        assertEquals(
                new BalanceImage(Mode.NOT_STARTED, Map.of(uuid(1), Set.of(1)), Set.of(id("a")), Set.of(id("a"))),
                restored(state));

        Records.replay(
                state, ClusterDecisions.decision(List.of(new BrokerRemoved(id("a")), new TopicDeleted(uuid(1))), true));

        assertEquals(BalanceImage.EMPTY, BalanceImage.of(state.view()));
    }

    @Test
    void assignedPartitionsArePinned() {
        ClusterRecord topic = topic("t", 1, 1, ids("a"));
        ClusterState upgraded = state(broker("a", 1), topic, NEWEST);
        CreatePartitions grow = new CreatePartitions("t", 3, List.of(ids("a"), ids("a")), false);

        Records.replay(upgraded, OperatorPlacements.add(upgraded, grow, Decision.unchanged(true)));
        assertEquals(
                Map.of(uuid(1), Set.of(1, 2)), BalanceImage.of(upgraded.view()).pins());
    }

    @Test
    void theMoveOfATopicPinsAllItsPartitionsAndTheMoveOfABrokerPinsWhatMoves() {
        assertEquals(Set.of(0, 1), pinnedBy(new MoveReplicas(Optional.of("t"), Optional.empty(), ids("b"), false)));
        assertEquals(Set.of(0), pinnedBy(new MoveReplicas(Optional.empty(), Optional.of(id("a")), List.of(), false)));
        assertEquals(Set.of(), pinnedBy(new MoveReplicas(Optional.of("t"), Optional.empty(), ids("b"), true)));
    }

    private static Set<Integer> pinnedBy(MoveReplicas request) {
        ClusterState state = state(NEWEST, broker("a", 1), broker("b", 2), topic("t", 1, 1, ids("a"), ids("b")));
        Records.replay(
                state,
                OperatorPlacements.add(
                        state, request, BulkMoveDecisions.move(state, request, Set.copyOf(ids("a", "b")))));
        return BalanceImage.of(state.view()).pins().getOrDefault(uuid(1), Set.of());
    }

    private static BalanceImage restored(ClusterState state) {
        state.restore(state.image());
        return BalanceImage.of(state.view());
    }
}
