package io.gokafka.broker.metadata.control;

import static io.gokafka.broker.fake.BrokerWorld.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasAssigned;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a broker does about what the metadata says. */
final class AssignmentTest {
    private static final BrokerId OTHER = new BrokerId("other");

    private final BrokerWorld world = BrokerWorld.stepped();
    private final AtomicInteger looks = new AtomicInteger();

    @AfterEach
    void close() {
        world.close();
    }

    private ClusterImage.Topic topic() {
        return world.metadata.image().topic("t").orElseThrow();
    }

    private void assign(List<BrokerId> replicas) {
        List<ClusterRecord> change = List.of(new ReplicasAssigned(topic().id(), 0, replicas));
        Await.result(world.metadata.change(image -> change));
    }

    private void joinOther() {
        JoinCluster request = new JoinCluster(
                OTHER,
                Records.uuid(9),
                Records.endpoints(9),
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty());
        Await.result(world.metadata.join(request));
        world.consensus.setReachable(Set.of(SELF, OTHER));
    }

    @Test
    void theLeaderMakesTheGroupsVotersThoseOfTheMetadata() {
        world.createTopic("t", 1);
        FakeGroup group = world.group("t", 0);
        assign(List.of(OTHER, SELF));
        world.until("the voters are changed", () -> group.status().voters().equals(List.of(OTHER, SELF)));
    }

    @Test
    void aMoveIsCompleteWhenThePartitionsLeaderSaysWhoVotes() {
        world.createTopic("t", 1);
        joinOther();
        world.result(world.send(new ReassignPartition("t", 0, Optional.of(List.of(SELF, OTHER)))));
        ListReassignments all = new ListReassignments(Optional.empty());
        assertEquals(1, Await.result(world.sendAsBroker(all)).reassignments().size());
        try (MoveWatch _ = watchMoves()) {
            world.until(
                    "the move is complete",
                    () -> Await.result(world.sendAsBroker(all)).reassignments().isEmpty());
        }
        assertEquals(2, topic().replicationFactor());
        assertEquals(List.of(SELF, OTHER), world.group("t", 0).status().voters());
    }

    @Test
    void aMoveIsNotCompleteBeforeItsVotersAreCommitted() {
        world.createTopic("t", 1);
        joinOther();
        FakeGroup group = world.group("t", 0);
        group.holdCommits();
        group.lead(); // as with each change of the voters
        world.result(world.send(new ReassignPartition("t", 0, Optional.of(List.of(SELF, OTHER)))));
        world.until("the voters are changed", () -> group.status().voters().contains(OTHER));

        try (MoveWatch _ = watchMoves()) {
            world.until("it has looked again, or is done", () -> looks.get() > 1 || !isMoving());
            assertTrue(isMoving());

            group.commit();
            world.until("the move is complete", () -> !isMoving());
        }
    }

    private boolean isMoving() {
        return topic().placements().getFirst().isMoving();
    }

    @Test
    void aMetadataLeaderThatWasReplacedListsNoMoves() {
        world.consensus.group(LogId.CLUSTER).becomeStale();

        Throwable refusal =
                Await.failure(world.metadata.confirmedReassignments(new ListReassignments(Optional.empty())));

        assertEquals(ErrorCode.NOT_LEADER, ((RequestException) refusal).code());
    }

    @Test
    void aReplicaIsRemovedOnlyWhenItsGroupHasLetGoOfIt() {
        world.createTopic("t", 1);
        FakeGroup group = world.group("t", 0);
        LogId log = world.hosted.find("t", 0).orElseThrow().replica().id();
        assign(List.of(OTHER));
        world.until("the voters are changed", () -> group.status().voters().equals(List.of(OTHER)));
        world.settle();
        assertTrue(world.hosted.find("t", 0).isPresent());
        assertTrue(world.slices.storage().list().contains(log));
        group.learn(OTHER);
        world.settle();
        assertFalse(world.slices.storage().list().contains(log));
        assertTrue(world.hosted.find("t", 0).isEmpty());
    }

    /** Else a broker could be removed from the cluster whose vote a group needs to have a leader again. */
    @Test
    void aPartitionWithoutALeaderIsWhereItsGroupSaysNotWhereItShallBe() {
        joinOther();
        world.createTopic("t", 1, 2);
        List<BrokerId> voters = world.group("t", 0).status().voters();
        world.group("t", 0).follow(Optional.empty());
        assign(List.of(OTHER));
        Metadata.Result told = Await.result(world.send(new Metadata(List.of("t"), false, false, List.of())));
        Metadata.Partition partition = told.topics().getFirst().partitions().getFirst();
        assertEquals(voters, partition.replicas());
        Metadata.Partition certain = Await.result(world.sendAsBroker(new Metadata(List.of("t"), false, false)))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        assertEquals(Optional.empty(), certain.leader());
        assertEquals(voters, certain.replicas());
    }

    @Test
    void theMetadataLearnsWhoLeadsAPartition() {
        world.createTopic("t", 2);
        world.until("both are reported", () -> world.metadata.image().leaders().size() == 2);
        assertEquals(
                new ClusterImage.Leader(SELF, 1),
                world.metadata.image().leaders().get(new PartitionKey(topic().id(), 1)));
    }

    @Test
    void theControllerLetsANewMemberVote() {
        Controller controller = new Controller(world.metadata, world.consensus);
        try (controller) {
            joinOther();
            world.until(
                    "it votes on the metadata",
                    () -> world.metadata
                            .replica()
                            .status()
                            .orElseThrow()
                            .voters()
                            .equals(List.of(SELF, OTHER)));
            world.until(
                    "it is in the image",
                    () -> world.metadata.image().broker(OTHER).isPresent());
        }
    }

    private MoveWatch watchMoves() {
        return new MoveWatch(
                world.metadata,
                (broker, topics) -> {
                    looks.incrementAndGet();
                    return Await.result(world.sendAsBroker(new Metadata(List.of(), false, false, topics)));
                },
                (broker, partition, term) -> world.send(new ListOffsets(
                                partition.topic(),
                                partition.partition(),
                                new ListOffsets.Query.Latest(),
                                term,
                                Isolation.READ_UNCOMMITTED))
                        .handle((end, fault) -> Optional.ofNullable((RequestException) fault))
                        .join()
                        .ifPresent(refusal -> {
                            throw refusal;
                        }));
    }

    /** Here and on the other one. */
    private FakeGroup groupWithoutALeader() {
        joinOther();
        world.createTopic("t", 1, 2);
        FakeGroup group = world.group("t", 0);
        group.follow(Optional.empty());
        return group;
    }

    /** The other one cannot be asked. */
    private CompletableFuture<?> removeOther() {
        Metadata all = new Metadata(List.of(), true, false, List.of());
        BrokerRemoval.View view = broker -> broker.equals(SELF)
                ? Await.result(world.sendAsBroker(all))
                : new Metadata.Result("cluster", List.of(), Optional.empty(), List.of(), List.of(), Map.of());
        return new BrokerRemoval(
                        SELF,
                        world.metadata,
                        world.consensus,
                        view,
                        _ -> new DescribeLogs.Result("", -1, -1, List.of()),
                        world.kernel.transfers()::leaveMetadata)
                .remove(OTHER);
    }

    @Test
    void aMemberIsRemovedWhenNothingCountsOnIt() {
        world.createTopic("t", 1);
        joinOther();
        Await.result(removeOther());
        assertTrue(world.metadata.image().broker(OTHER).isEmpty());
    }

    @Test
    void aMemberStaysUntilThePartitionsLeaderSaysThatItsVoteIsNotNeeded() {
        FakeGroup group = groupWithoutALeader();
        CompletableFuture<?> removing = removeOther();
        world.until("its replica shall go", () -> topic().replicas(0).equals(List.of(SELF)));
        try (MoveWatch _ = watchMoves()) {
            assertEquals(List.of(new TopicPartition("t", 0)), BrokerRemoval.countOn(world.metadata.image(), OTHER));
            assertFalse(removing.isDone());
            group.lead();
            world.result(removing);
            assertTrue(world.metadata.image().broker(OTHER).isEmpty());
            assertEquals(2, topic().replicationFactor(), "there shall be two again once there is another broker");
        }
    }

    @Test
    void aMemberStaysWhileAPartitionThatWasToMoveThereCountsOnIt() {
        FakeGroup group = groupWithoutALeader();
        assign(List.of(SELF)); // as when a move was given up before its group had let go of the other one
        CompletableFuture<?> removing = removeOther();
        world.until(
                "it is leaving",
                () -> world.metadata.image().broker(OTHER).orElseThrow().draining());
        assertFalse(removing.isDone());
        group.lead();
        world.result(removing);
    }

    @Test
    void aMemberStaysWhenItsRemovalIsGivenUp() {
        groupWithoutALeader();
        List<BrokerId> before = topic().replicas(0);
        CompletableFuture<?> removing = removeOther();
        world.until("it is told to be leaving", this::isOtherLeaving);
        world.result(world.send(new RemoveBroker(OTHER, true)));
        assertFalse(isOtherLeaving());
        assertEquals(before, topic().replicas(0));
        assertEquals(ErrorCode.INVALID_REQUEST, ((RequestException) Await.failure(removing)).code());
        assertTrue(world.metadata.image().broker(OTHER).isPresent());
    }

    private boolean isOtherLeaving() {
        Metadata brokers = new Metadata(List.of(), false, false);
        return Await.result(world.send(brokers)).broker(OTHER).orElseThrow().leaving();
    }

    /** What the metadata says of a broker that has just been started is from its last life. */
    @Test
    void aBrokerSaysThatItLeadsOnlyWhatItLeadsNow() {
        world.createTopic("t", 1);
        assertEquals(Optional.of(SELF), toldLeader());
        world.consensus.leadWhenTold();
        world.restartPartitions();
        world.settle();
        assertEquals(Optional.empty(), toldLeader());
    }

    private Optional<BrokerId> toldLeader() {
        Metadata.Result told = Await.result(world.send(new Metadata(List.of("t"), false, false, List.of())));
        return told.topics().getFirst().partitions().getFirst().leader();
    }
}
