package io.gokafka.broker.metadata.control;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.draining;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.ids;
import static io.gokafka.broker.metadata.Records.image;
import static io.gokafka.broker.metadata.Records.topic;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasAssigned;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasMoved;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.metadata.decision.DiskRoom;
import io.gokafka.broker.metadata.decision.RemovalDecisions;
import io.gokafka.broker.metadata.decision.ReplicaPlacement;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PlacementTest {
    private static final List<BrokerId> FIVE = ids("a", "b", "c", "d", "e");

    private static Map<BrokerId, Long> counted(Collection<BrokerId> placed) {
        return placed.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    @Test
    void replicasAndPreferredLeadersAreSpreadEvenly() {
        List<List<BrokerId>> placed = new ReplicaPlacement(ClusterImage.EMPTY, FIVE).place(50, 3);
        placed.forEach(replicas -> assertEquals(3, new HashSet<>(replicas).size()));
        assertEquals(
                Set.of(30L),
                Set.copyOf(
                        counted(placed.stream().flatMap(List::stream).toList()).values()));
        Map<BrokerId, Long> leaders =
                counted(placed.stream().map(List::getFirst).toList());
        assertTrue(leaders.values().stream().allMatch(n -> n >= 9 && n <= 11), "leaders: " + leaders);
    }

    @Test
    void racksCountBeforeLoadAlsoWhenABrokerIsReplaced() {
        ClusterImage image = image(rack("a", "x"), rack("b", "x"), rack("c", "x"), rack("d", "y"), rack("e", "z"));

        List<List<BrokerId>> placed = new ReplicaPlacement(image, FIVE).place(9, 3);

        assertEquals(
                Map.of(id("a"), 3L, id("b"), 3L, id("c"), 3L, id("d"), 9L, id("e"), 9L),
                counted(placed.stream().flatMap(List::stream).toList()));
        assertTrue(new ReplicaPlacement(image, ids("a", "b", "e"))
                .without(ids("a", "d"), id("d"), 2)
                .contains(id("e")));
    }

    private static ClusterRecord rack(String broker, String rack) {
        return new ClusterRecord.RackSet(id(broker), Optional.of(rack));
    }

    @Test
    void theSameImageGivesTheSamePlacement() {
        ClusterImage image = image(topic("t", 1, 2, ids("a", "b"), ids("a", "c")));
        assertEquals(new ReplicaPlacement(image, FIVE).place(7, 3), new ReplicaPlacement(image, FIVE).place(7, 3));
    }

    @Test
    void newPartitionsGoWhereFewAre() {
        ClusterImage image = image(topic("t", 1, 2, ids("a", "b"), ids("a", "b")));
        List<BrokerId> placed =
                new ReplicaPlacement(image, ids("a", "b", "c")).place(1, 1).getFirst();
        assertEquals(ids("c"), placed);
    }

    @Test
    void aPartitionIsExtendedAsFarAsThereAreBrokersAndKeepsWhatItHas() {
        ReplicaPlacement placement = new ReplicaPlacement(image(topic("t", 1, 3, ids("a"))), ids("a", "b"));
        assertEquals(Set.copyOf(ids("a", "b")), Set.copyOf(placement.extend(ids("a"), 3)));
        assertEquals(Set.copyOf(ids("a", "z")), Set.copyOf(placement.extend(ids("a", "z"), 2)));
    }

    @Test
    void aBrokerThatLeavesIsReplacedIfThereIsAnother() {
        ClusterImage image = image(topic("t", 1, 2, ids("a", "b")));
        assertEquals(
                Set.copyOf(ids("b", "c")),
                Set.copyOf(new ReplicaPlacement(image, ids("b", "c")).without(ids("a", "b"), id("a"), 2)));
        assertEquals(ids("b"), new ReplicaPlacement(image, ids("b")).without(ids("a", "b"), id("a"), 2));
    }

    @Test
    void theControllerAddsReplicasWhereTooFewAreAndBrokersAreThere() {
        ClusterImage image = image(
                broker("a", 1),
                broker("b", 2),
                draining("c", 3),
                topic("short", 1, 3, ids("a"), ids("a", "b")),
                topic("enough", 2, 1, ids("a")));
        Set<BrokerId> reachable = Set.copyOf(ids("a", "b", "c"));
        List<ClusterRecord> changes = Controller.additions(image, reachable);
        assertEquals(1, changes.size());
        ReplicasAssigned change = (ReplicasAssigned) changes.getFirst();
        assertEquals(0, change.partition());
        assertEquals(Set.copyOf(ids("a", "b")), Set.copyOf(change.replicas()));
        assertTrue(Controller.additions(image, Set.of(id("a"))).isEmpty(), "who cannot be reached gets nothing");
    }

    @Test
    void theControllerChangesNoMoreThanSomeAtOnce() {
        @SuppressWarnings({"unchecked", "rawtypes"})
        List<BrokerId>[] many = java.util.Collections.nCopies(250, ids("a")).toArray(List[]::new);
        ClusterImage image = image(broker("a", 1), broker("b", 2), topic("t", 1, 2, many));
        assertEquals(100, Controller.additions(image, Set.copyOf(ids("a", "b"))).size());
    }

    @Test
    void membersVoteOnTheMetadataAndThoseWhoLeaveDoNot() {
        ClusterImage image = image(broker("a", 1), broker("b", 2), draining("c", 3), broker("d", 4));
        Set<BrokerId> reachable = Set.copyOf(ids("a", "b", "c"));
        assertEquals(ids("a", "b"), Controller.wantedVoters(image, ids("a"), reachable));
        assertEquals(ids("d", "a", "b"), Controller.wantedVoters(image, ids("c", "d"), reachable), "who votes stays");
        assertEquals(List.of(), Controller.wantedVoters(ClusterImage.EMPTY, ids("a"), reachable));
    }

    @Test
    void noMoreThanSomeMembersVote() {
        ClusterRecord[] members = new ClusterRecord[20];
        Set<BrokerId> reachable = new HashSet<>();
        for (int i = 0; i < members.length; i++) {
            members[i] = broker("n" + i, i + 1);
            reachable.add(id("n" + i));
        }
        assertEquals(
                Controller.MAX_VOTERS,
                Controller.wantedVoters(image(members), ids("n0"), reachable).size());
    }

    private static ErrorCode refusal(ClusterImage image, String leaving, Set<BrokerId> reachable) {
        RequestException refused = assertThrows(
                RequestException.class,
                () -> RemovalDecisions.drain(image, id(leaving), reachable, new DiskRoom(image, Map.of())));
        return refused.code();
    }

    @Test
    void aBrokerIsDrainedOntoTheOthers() {
        ClusterImage image = image(
                broker("a", 1),
                broker("b", 2),
                broker("c", 3),
                topic("t", 1, 2, ids("a", "b"), ids("b", "c"), ids("a")));
        Set<BrokerId> reachable = Set.copyOf(ids("a", "b", "c"));
        List<ClusterRecord> changes = RemovalDecisions.drain(image, id("a"), reachable, new DiskRoom(image, Map.of()));
        assertEquals(draining("a", 1), changes.getFirst());
        assertEquals(3, changes.size(), "the partition without it stays as it is");
        changes.stream()
                .filter(ReplicasMoved.class::isInstance)
                .map(ReplicasMoved.class::cast)
                .forEach(r -> assertFalse(
                        r.replicas().contains(id("a")) || r.replicas().isEmpty()));
        ClusterState state = Records.state(changes.getFirst());
        assertTrue(state.view().brokers().getFirst().draining());
        assertEquals(uuid(1), ((ReplicasMoved) changes.get(1)).topic());
    }

    /** Its group may have taken it in already, or be about to. */
    @Test
    void aBrokerThatAPartitionIsOnItsWayToIsNeededUntilTheMoveIsComplete() {
        ClusterImage image = image(
                broker("a", 1),
                broker("b", 2),
                broker("c", 3),
                topic("t", 1, 1, ids("a")),
                new ReplicasMoved(uuid(1), 0, ids("b"), 1, ids("a")));
        List<ClusterRecord> changes =
                RemovalDecisions.drain(image, id("b"), Set.copyOf(ids("a", "b", "c")), new DiskRoom(image, Map.of()));
        assertEquals(ids("a", "b"), ((ReplicasMoved) changes.get(1)).from());
    }

    @Test
    void aBrokerIsNotDrainedWhereDataWouldBeLostOrNobodyIsLeft() {
        ClusterImage image = image(broker("a", 1), broker("b", 2), topic("t", 1, 1, ids("a")));
        assertEquals(ErrorCode.UNKNOWN_BROKER, refusal(image, "z", Set.copyOf(ids("a", "b"))));
        assertEquals(
                ErrorCode.INVALID_REQUEST, refusal(image, "a", Set.of(id("b"))), "it is down and has the only copy");
        assertEquals(
                ErrorCode.INVALID_REQUEST, refusal(image, "a", Set.of(id("a"))), "there is no other broker for it");
        assertEquals(ErrorCode.INVALID_REQUEST, refusal(image(broker("a", 1)), "a", Set.of(id("a"))));
    }

    @Test
    void whoCannotRemoveABrokerIsToldOfPartitionsThatCannotGetALeaderWithoutIt() {
        ClusterImage image = image(
                broker("a", 1),
                broker("b", 2),
                topic("t", 1, 2, ids("a", "b")),
                new ReplicasMoved(uuid(1), 0, ids("b"), 2, ids("a", "b")));
        List<Metadata.Partition> partitions = List.of(
                partition(0, Optional.of(id("b")), "a", "b"),
                partition(1, Optional.empty(), "a", "b", "c"),
                partition(2, Optional.empty(), "b", "c"),
                partition(3, Optional.empty(), "b", "a"));
        List<TopicPartition> stuck =
                BrokerRemoval.stuckOn(id("a"), List.of(new Metadata.Topic("t", uuid(1), 2, Map.of(), partitions, 0)));
        assertEquals(List.of(new TopicPartition("t", 1), new TopicPartition("t", 3)), stuck);
        String told = BrokerRemoval.stillNeeded(image, id("a"), stuck);
        assertTrue(told.contains("(t-0)"), told);
        assertTrue(told.contains("gokafka brokers remove a --cancel' to keep the broker"), told);
        assertTrue(told.contains("t-1, t-3 cannot elect a leader without broker 'a'"), told);
        assertTrue(told.endsWith("gokafka topics recover t --accept-loss"), told);
        assertFalse(BrokerRemoval.stillNeeded(image, id("a"), List.of()).contains("topics recover"));
    }

    private static Metadata.Partition partition(int number, Optional<BrokerId> leader, String... replicas) {
        return new Metadata.Partition(number, leader, 1, ids(replicas), ids(replicas));
    }
}
