package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.ids;
import static io.gokafka.broker.metadata.Records.state;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.metadata.control.Controller;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The brokers are a, b, c and d. A layout such as "ab bc" has two partitions, each with its preferred leader first. */
final class BulkMoveDecisionsTest {
    private ClusterState state = state();
    private Set<BrokerId> up = Set.copyOf(brokers("abcd"));

    private static List<BrokerId> brokers(String letters) {
        return letters.isEmpty() ? List.of() : ids(letters.split(""));
    }

    private void given(String layout, ClusterRecord... more) {
        List<List<BrokerId>> partitions =
                Stream.of(layout.split(" ")).map(BulkMoveDecisionsTest::brokers).toList();
        List<ClusterRecord> records = new ArrayList<>(List.of(
                broker("a", 1),
                broker("b", 2),
                broker("c", 3),
                broker("d", 4),
                new ClusterRecord.LevelRaised(FeatureLevel.BASE),
                new ClusterRecord.TopicCreated(
                        "t", uuid(1), partitions.getFirst().size(), Map.of(), partitions)));
        records.addAll(List.of(more));
        state = state(records.toArray(ClusterRecord[]::new));
    }

    private static ClusterRecord rack(String broker, String rack) {
        return new ClusterRecord.RackSet(id(broker), Optional.of(rack));
    }

    private <T> T made(Decision<T> decision) {
        Records.replay(state, decision);
        return decision.answer();
    }

    private List<PlannedMove> setFactor(int factor) {
        return made(BulkMoveDecisions.alter(state, new AlterReplicationFactor("t", factor, false), up))
                .moves();
    }

    private List<PlannedMove> moveTopic(String to) {
        return made(BulkMoveDecisions.move(
                        state, new MoveReplicas(Optional.of("t"), Optional.empty(), brokers(to), false), up))
                .moves();
    }

    private List<PlannedMove> moveBroker(String from, String to) {
        return made(BulkMoveDecisions.move(
                        state, new MoveReplicas(Optional.empty(), Optional.of(id(from)), brokers(to), false), up))
                .moves();
    }

    private void endMoves() {
        Map<PartitionKey, List<BrokerId>> voters = new HashMap<>();
        for (int p = 0; p < topic().partitionCount(); p++) {
            voters.put(new PartitionKey(uuid(1), p), topic().replicas(p));
        }
        made(ClusterDecisions.decision(ReassignmentDecisions.completed(state.view(), voters), true));
    }

    private ClusterImage.Topic topic() {
        return state.view().topic("t").orElseThrow();
    }

    private String layout() {
        return topic().replicas().stream()
                .map(each -> each.stream().map(BrokerId::value).collect(Collectors.joining()))
                .collect(Collectors.joining(" "));
    }

    private String replicaCounts() {
        return counts(topic().replicas().stream().flatMap(List::stream));
    }

    private String leaderCounts() {
        return counts(topic().replicas().stream().map(List::getFirst));
    }

    private static String counts(Stream<BrokerId> brokers) {
        return brokers.collect(Collectors.groupingBy(BrokerId::value, TreeMap::new, Collectors.counting()))
                .toString();
    }

    private static long copies(List<PlannedMove> moves) {
        return moves.stream()
                .flatMap(move -> move.to().stream().filter(id -> !move.from().contains(id)))
                .count();
    }

    private static ErrorCode refusal(Executable request) {
        return assertThrows(RequestException.class, request).code();
    }

    @Test
    void aHigherFactorAddsReplicasEvenlyAndKeepsTheLeaders() {
        up = Set.copyOf(brokers("abc"));
        given("a b c");
        assertEquals(3, copies(setFactor(2)));
        assertEquals("{a=2, b=2, c=2}", replicaCounts());
        assertTrue(layout().matches("a. b. c."), layout());

        assertEquals(List.of(), setFactor(2), "a repetition changes nothing");
        endMoves();
        assertEquals(2, topic().replicationFactor());
    }

    @Test
    void aLowerFactorCopiesNothingAndKeepsTheLeaders() {
        given("abc bca cab abc bca cab");
        assertEquals(0, copies(setFactor(2)));
        assertEquals("{a=4, b=4, c=4}", replicaCounts());
        assertTrue(layout().matches("a. b. c. a. b. c."), layout());
        endMoves();
        assertEquals(2, topic().replicationFactor());
        assertEquals(List.of(), Controller.additions(state.view(), up));
    }

    @Test
    void aLowerFactorFirstDropsReplicasThatAreDownOrStillBeingCopied() {
        up = Set.copyOf(brokers("bcd"));
        given("ab bc");
        made(ReassignmentDecisions.reassign(state, new ReassignPartition("t", 1, Optional.of(brokers("dc")))));
        setFactor(1);
        assertEquals("b c", layout());
    }

    @Test
    void racksCountBeforeLoad() {
        ClusterRecord[] racks = {rack("a", "x"), rack("b", "x"), rack("c", "x"), rack("d", "y")};
        given("a b c", racks);
        setFactor(2);
        assertEquals("ad bd cd", layout());

        given("abd bcd cad", racks);
        setFactor(2);
        assertEquals("ad bd cd", layout());
    }

    @Test
    void aFactorThatTheBrokersCannotHoldIsRefused() {
        up = Set.copyOf(brokers("ab"));
        given("a b");
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, refusal(() -> setFactor(3)));
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, refusal(() -> setFactor(0)));
    }

    @Test
    void aPartitionStopsWaitingForMoreBrokersWhenItsFactorIsLowered() {
        given("a", new ClusterRecord.ReplicasMoved(uuid(1), 0, brokers("a"), 3, List.of()));
        assertEquals(List.of(), setFactor(1));
        assertEquals(List.of(new Placement(brokers("a"), 1, List.of())), topic().placements());
    }

    @Test
    void aMovedTopicGetsTheReplicaThatItHasWaitedFor() {
        given("ab", new ClusterRecord.ReplicasMoved(uuid(1), 0, brokers("ab"), 3, List.of()));
        moveTopic("bcd");
        endMoves();
        assertEquals("{b=1, c=1, d=1}", replicaCounts());
        assertEquals(3, topic().replicationFactor());
    }

    @Test
    void unevenFactorsAreToldUntilTheyAreMended() {
        given("a a");
        made(ReassignmentDecisions.reassign(state, new ReassignPartition("t", 0, Optional.of(brokers("ab")))));
        assertEquals(0, topic().lowestFactor());
        endMoves();
        assertEquals(List.of(1, 2), List.of(topic().lowestFactor(), topic().replicationFactor()));

        assertEquals(1, setFactor(2).size());
        assertEquals(0, topic().lowestFactor());
    }

    @Test
    void partitionsThatAreAddedWhileTheFactorRisesGetTheHigherFactor() {
        given("a b");
        setFactor(3);
        made(TopicDecisions.addPartitions(state, new CreatePartitions("t", 3, List.of(), false), up, _ -> {}));

        Placement added = topic().placements().getLast();
        assertEquals(List.of(3, 3), List.of(added.factor(), added.replicas().size()));
    }

    @Test
    void aWholeTopicIsSpreadEvenlyWithFewCopies() {
        given("ab ab ab ab ab ab");
        assertEquals(8, copies(moveTopic("bcd")));
        assertEquals("{b=4, c=4, d=4}", replicaCounts());
        assertEquals("{b=2, c=2, d=2}", leaderCounts());
        assertEquals(List.of(), moveTopic("bcd"));
    }

    @Test
    void aWholeTopicAlsoSpreadsToBrokersThatAreAddedToItsOwn() {
        given("a a b b");
        assertEquals(2, copies(moveTopic("abcd")));
        assertEquals("{a=1, b=1, c=1, d=1}", replicaCounts());
    }

    @Test
    void onlyTheReplicasOfTheNamedBrokerAreMoved() {
        given("ab bc ca bc");
        assertEquals(2, moveBroker("a", "").size());
        assertEquals("db bc cd bc", layout());
    }

    @Test
    void noMoveBeginsUnlessAllCan() {
        given("ab cd");
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, refusal(() -> moveTopic("c")));
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, refusal(() -> moveTopic("cx")));
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, refusal(() -> moveBroker("a", "b")));
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, refusal(() -> moveBroker("a", "ac")));
        assertEquals(ErrorCode.UNKNOWN_BROKER, refusal(() -> moveBroker("x", "")));
        assertEquals(ErrorCode.INVALID_REQUEST, refusal(() -> moveTopic("")));
    }

    @Test
    void aDryRunOnlyTellsTheMoves() {
        given("a");
        assertEquals(
                1,
                made(BulkMoveDecisions.alter(state, new AlterReplicationFactor("t", 2, true), up))
                        .moves()
                        .size());
        assertEquals(
                1,
                made(BulkMoveDecisions.move(
                                state, new MoveReplicas(Optional.empty(), Optional.of(id("a")), List.of(), true), up))
                        .moves()
                        .size());
        assertEquals("a", layout());
    }
}
