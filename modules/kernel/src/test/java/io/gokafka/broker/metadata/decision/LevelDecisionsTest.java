package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.decoded;
import static io.gokafka.broker.metadata.Records.endpoints;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.state;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRemoved;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecordCodec;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.JoinCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LevelDecisionsTest {
    private static final FeatureLevel NEWEST = FeatureLevel.NEWEST;

    private static JoinCluster join(String name, int number, int level) {
        return new JoinCluster(
                id(name), uuid(number), endpoints(number), Optional.empty(), level, Optional.empty(), Optional.empty());
    }

    @Test
    void theLevelIsRaisedOnceWhenEveryMemberWasAsked() {
        ClusterState state = state(broker("a", 1), broker("b", 2));
        List<BrokerRegistered> members = state.view().brokers();
        var raised = LevelDecisions.raise(state, NEWEST, members);
        assertEquals(List.of(new LevelRaised(NEWEST)), decoded(raised));
        Records.replay(state, raised);
        assertEquals(NEWEST, state.level());
        assertTrue(LevelDecisions.raise(state, NEWEST, members).records().isEmpty(), "it is raised already");
        assertTrue(
                LevelDecisions.raise(state, FeatureLevel.NONE, members)
                        .records()
                        .isEmpty(),
                "there is no way back");
    }

    @Test
    void aBrokerThatJoinsWhileTheOthersAreAskedIsAskedFirst() {
        ClusterState state = state(broker("a", 1));
        List<BrokerRegistered> asked = state.view().brokers();
        Records.replay(state, ClusterDecisions.join(state, join("b", 2, 0)));
        assertTrue(LevelDecisions.raise(state, NEWEST, asked).records().isEmpty());
        Records.replay(state, List.of(ClusterRecordCodec.encode(new BrokerRemoved(id("b")))));
        assertEquals(1, LevelDecisions.raise(state, NEWEST, asked).records().size(), "who was removed does not count");
    }

    @Test
    void aBrokerThatKnowsLessThanTheClusterUsesIsRefusedAndToldWhatToDo() {
        ClusterState state = state(broker("a", 1), broker("b", 2), new LevelRaised(NEWEST));
        for (JoinCluster tooOld : List.of(join("c", 3, 0), join("b", 2, NEWEST.number() - 1))) {
            RequestException refusal = assertThrows(RequestException.class, () -> ClusterDecisions.join(state, tooOld));
            assertEquals(ErrorCode.UNSUPPORTED, refusal.code());
            assertTrue(String.valueOf(refusal.getMessage()).contains("Upgrade it to the same gokafka version"));
        }
        assertEquals(List.of(broker("c", 3)), decoded(ClusterDecisions.join(state, join("c", 3, NEWEST.number()))));
    }
}
