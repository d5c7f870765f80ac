package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.endpoints;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.state;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterRecordCodec;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeFounding.Founder;
import io.gokafka.common.request.JoinCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class ReplacementDecisionsTest {
    private final ClusterState state = state(broker("a", 1), broker("b", 2), new LevelRaised(FeatureLevel.NEWEST));

    @Test
    void emptyDiskKeepsTheNumberAndEachOldDiskStaysFenced() {
        Records.replay(state, ReplacementDecisions.replace(state, emptyDisk(7), uuid(1)));
        Records.replay(state, ReplacementDecisions.replace(state, emptyDisk(8), uuid(7)));
        ClusterState restored = new ClusterState();
        restored.restore(state.image());

        assertEquals(
                Optional.of(new BrokerRegistered(id("a"), 1, uuid(8), endpoints(8), false)),
                restored.view().broker(id("a")));
        assertEquals(List.of(uuid(1), uuid(7)), restored.view().fenced());
        assertEquals(Optional.empty(), ReplacementDecisions.replaced(restored.view(), emptyDisk(7)));
        assertRefused(ErrorCode.BROKER_ID_TAKEN, "is fenced", () -> ClusterDecisions.join(restored, emptyDisk(7)));
    }

    @Test
    void onlyTheDirectoryThatIsKnownToHaveStoppedIsReplaced() {
        Records.replay(state, ReplacementDecisions.replace(state, emptyDisk(7), uuid(1)));

        assertRefused(
                ErrorCode.UNAVAILABLE,
                "was modified concurrently",
                () -> ReplacementDecisions.replace(state, emptyDisk(8), uuid(1)));
    }

    @Test
    void directoryWithDataReplacesNothing() {
        JoinCluster ofMember = new JoinCluster(
                id("a"),
                uuid(7),
                endpoints(7),
                Optional.of("cluster"),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty());

        assertEquals(Optional.empty(), ReplacementDecisions.replaced(state.view(), ofMember));
    }

    /** Brokers of older versions cannot fence. */
    @Test
    void clusterBelowTheLevelReplacesNothing() {
        ClusterState upgrading = state(broker("a", 1), new LevelRaised(new FeatureLevel(18)));

        assertEquals(Optional.empty(), ReplacementDecisions.replaced(upgrading.view(), emptyDisk(7)));
    }

    @Test
    void diskWithTheOnlyReplicaOfAPartitionIsNotReplaced() {
        TopicCreated single = new TopicCreated("t", uuid(9), 1, Map.of(), List.of(List.of(id("b")), List.of(id("a"))));
        replay(single);

        assertRefused(
                ErrorCode.BROKER_ID_TAKEN,
                "only replica of t-1.",
                () -> ReplacementDecisions.replace(state, emptyDisk(7), uuid(1)));
    }

    @Test
    void partitionThatBeganOnTheLostDiskAloneNeedsANewLeaderFirst() {
        replay(new TopicCreated("t", uuid(9), 3, Map.of(), List.of(List.of(id("a")))));
        replay(new ClusterRecord.LeaderChanged(uuid(9), 0, id("a"), 1));
        replay(new ClusterRecord.ReplicasAssigned(uuid(9), 0, List.of(id("a"), id("b"))));
        assertRefused(
                ErrorCode.UNAVAILABLE,
                "only complete replica of t-0,",
                () -> ReplacementDecisions.replace(state, emptyDisk(7), uuid(1)));

        replay(new ClusterRecord.LeaderChanged(uuid(9), 0, id("b"), 2));
        assertTrue(ReplacementDecisions.replace(state, emptyDisk(7), uuid(1)).answer());
    }

    @Test
    void foundersBecomeMembersOnceAndCanReplaceADiskAtOnce() {
        ClusterState fresh = new ClusterState();
        List<Founder> founders =
                List.of(new Founder(id("a"), uuid(1), endpoints(1)), new Founder(id("b"), uuid(2), endpoints(2)));
        Records.replay(fresh, ClusterDecisions.found(fresh, founders, FeatureLevel.BASE));
        assertEquals(FeatureLevel.BASE, fresh.view().level());

        assertEquals(List.of(broker("a", 1), broker("b", 2)), fresh.view().brokers());
        assertTrue(ReplacementDecisions.replaced(fresh.view(), emptyDisk(7)).isPresent());
        assertEquals(
                List.of(),
                ClusterDecisions.found(fresh, founders, FeatureLevel.BASE).records());
    }

    private void replay(ClusterRecord record) {
        Records.replay(state, List.of(ClusterRecordCodec.encode(record)));
    }

    private static JoinCluster emptyDisk(int directory) {
        return new JoinCluster(
                id("a"),
                uuid(directory),
                endpoints(directory),
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty());
    }

    private static void assertRefused(ErrorCode code, String text, Executable decision) {
        RequestException refusal = assertThrows(RequestException.class, decision);
        assertEquals(code, refusal.code());
        assertTrue(String.valueOf(refusal.getMessage()).contains(text), refusal::toString);
    }
}
