package io.gokafka.broker.hosting;

import static io.gokafka.broker.fake.TestBatches.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.partition.LogPin;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which replicas a broker opens and deletes. */
final class PartitionHostTest extends HostFixture {
    private void moveToOther(String topic) {
        world.result(world.send(new ReassignPartition(topic, 0, Optional.of(List.of(OTHER)))));
    }

    @Test
    void replicasAreOpenedAndDeletedAsTopicsAre() throws IOException {
        world.createTopic("orders", 3);
        assertEquals(3, world.hosted.all().size());
        LogId log = replica("orders").id();
        assertTrue(names().contains(log.value()));
        world.result(world.send(new DeleteTopic("orders")));
        world.settle();
        assertTrue(world.hosted.all().isEmpty());
        assertFalse(names().contains(log.value()));
    }

    @Test
    void aDrainedBrokerStopsBeingThePreferredLeaderWhileAMoveStillCopies() {
        BrokerId third = new BrokerId("third");
        world.join(OTHER);
        Await.result(world.metadata.createTopic(
                new CreateTopic("orders", 0, 0, Map.of(), false, List.of(List.of(BrokerWorld.SELF, OTHER)))));
        world.settle();
        FakeGroup group = world.group("orders", 0);
        group.holdNewVoters();
        world.join(third);
        Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers()));
        Await.result(world.metadata.reassign(
                new ReassignPartition("orders", 0, Optional.of(List.of(BrokerWorld.SELF, third)))));

        Await.result(world.metadata.change(_ -> List.of(new ClusterRecord.DrainSet(BrokerWorld.SELF, true))));

        world.until(
                "the other voter is preferred", () -> group.status().voters().equals(List.of(OTHER, BrokerWorld.SELF)));
    }

    private FakeGroup ledWithOther() {
        createReplicated("orders");
        world.result(world.send(new ReassignPartition("orders", 0, Optional.of(List.of(BrokerWorld.SELF, OTHER)))));
        FakeGroup group = world.group("orders", 0);
        world.until("this broker is preferred", () -> group.status().voters().equals(List.of(BrokerWorld.SELF, OTHER)));
        group.matched(OTHER, group.status().commitIndex());
        return group;
    }

    @Test
    void aLeaderThatIsMovedAwayHandsOverWhileItStillVotes() {
        FakeGroup group = ledWithOther();
        moveToOther("orders");
        world.until(
                "the other broker leads", () -> group.status().role().leader().equals(Optional.of(OTHER)));
        assertEquals(List.of(OTHER, BrokerWorld.SELF), group.status().voters());
    }

    @Test
    void aPauseKeepsTheVotersAndTheLeader() throws InterruptedException {
        FakeGroup group = ledWithOther();
        world.hosted.pace().pause(Duration.ofHours(1));
        moveToOther("orders");
        world.settle();
        assertEquals(List.of(BrokerWorld.SELF, OTHER), group.status().voters());
        assertFalse(group.listener().isFitToLead(OTHER));

        world.hosted.pace().resume();

        assertTrue(group.listener().isFitToLead(OTHER));
        world.until("the move goes on", () -> !group.status().isLeader());
    }

    @Test
    void aReplicaThatIsMovedAwayStaysWhileItIsPinned() {
        createReplicated("orders");
        world.produce("orders", 0, plain("kept"));
        try (LogPin pin = ((Partition) world.hosted.find("orders", 0).orElseThrow()).pin()) {
            var _ = pin.note();
            world.group("orders", 0).learn(OTHER);
            moveToOther("orders");
            world.settle();
            assertTrue(world.hosted.find("orders", 0).isPresent());
            assertEquals(1, pin.read(0, 1, _ -> {}).end());
        }
        world.settle();
        assertTrue(world.hosted.find("orders", 0).isEmpty());
    }

    @Test
    void onlyARecordedDeletionDeletesALog() {
        world.createTopic("orders", 1);
        LogId unknown = new LogId("payments-0." + "a".repeat(32));
        for (LogId log : List.of(unknown, world.logOfDeletedTopic())) {
            world.slices.storage().open(log, LogConfig.DEFAULT).close();
        }
        assertEquals(List.of(unknown), world.host().deleteOrphans());
        assertEquals(
                Set.of(LogId.CLUSTER, replica("orders").id(), unknown),
                world.slices.storage().list());
    }

    /** On a full disk, the entry that lets the replica go never arrives. */
    @Test
    void leaderReleasesAReplicaThatIsStillAVoterByItsOwnLog() throws IOException {
        createReplicated("orders");
        world.group("orders", 0).follow(Optional.of(OTHER));
        LogId log = replica("orders").id();
        world.leaders = (keys, _, _) -> answers(keys, false);
        moveToOther("orders");
        world.settle();
        assertFalse(names().contains(log.value()));
    }

    @Test
    void replicaThatItsLeaderWantsBackOnceItIsClosedKeepsItsLog() {
        createReplicated("orders");
        world.produce("orders", 0, plain("kept"));
        Replica first = replica("orders");
        world.leaders = (keys, _, _) -> answers(keys, !first.takesPart());
        moveToOther("orders");
        world.settle(); // closes the replica
        assertReopened("orders", first);
        assertEquals(1, replica("orders").log().bounds().endOffset());
    }

    private static Map<PartitionKey, DescribeLeaders.Leader> answers(
            Collection<PartitionKey> keys, boolean needsReplica) {
        return keys.stream()
                .collect(Collectors.toMap(
                        key -> key,
                        key -> new DescribeLeaders.Leader(
                                new DescribeLeaders.Partition(key.topic(), key.partition()),
                                needsReplica,
                                0,
                                List.of(),
                                0)));
    }

    /** The new replicas may not have the log yet: with them alone the group would have no majority. */
    @Test
    void aReplicaThatIsBeingMovedAwayIsThereAgainAfterARestart() throws IOException {
        createReplicated("orders");
        FakeGroup group = world.group("orders", 0);
        group.follow(Optional.empty());
        LogId log = replica("orders").id();
        moveToOther("orders");
        HostedPartitions now = world.restartPartitions();
        world.settle();
        assertTrue(now.find("orders", 0).isPresent());
        world.consensus.group(log).learn(OTHER);
        world.settle();
        assertTrue(now.find("orders", 0).isEmpty());
        assertFalse(names().contains(log.value()));
    }

    @Test
    void aReplicaThatBecomesAVoterAgainWhileItIsRemovedKeepsItsLog() {
        createReplicated("orders");
        FakeGroup group = world.group("orders", 0);
        Replica first = replica("orders");
        world.produce("orders", 0, plain("kept"));
        group.beforeClose(() -> group.follow(Optional.of(OTHER)));
        group.learn(OTHER);
        moveToOther("orders");
        world.settle(); // closes the replica
        assertReopened("orders", first);
        assertEquals(1, replica("orders").log().bounds().endOffset());
    }

    @Test
    void aReplicaThatLacksTheFirstEntryOfItsTermIsNotLetGo() {
        createReplicated("orders");
        FakeGroup group = world.group("orders", 0);
        world.produce("orders", 0, plain("kept"));
        group.learn(OTHER);
        assertTrue(GroupTies.areCut(replica("orders")));
        group.follow(Optional.of(OTHER));
        group.learn(OTHER);
        assertFalse(GroupTies.areCut(replica("orders")));
    }

    @Test
    void aReplicaThatIsNoVoterAnyMoreStaysUntilThatIsCommitted() {
        createReplicated("orders");
        FakeGroup group = world.group("orders", 0);
        group.holdCommits();
        group.lead();
        group.learn(OTHER);
        moveToOther("orders");
        world.settle();
        assertTrue(world.hosted.find("orders", 0).isPresent());
        group.commit();
        world.settle();
        assertTrue(world.hosted.find("orders", 0).isEmpty());
    }

    /** A replica that is being filled has no vote either, and may have been assigned since. */
    @Test
    void byMetadataFromBeforeTheStartNoReplicaIsDeleted() {
        createReplicated("orders");
        moveToOther("orders");
        world.metadata.heardOf(Long.MAX_VALUE);
        world.group("orders", 0).learn(OTHER);
        world.settle();
        assertTrue(world.hosted.find("orders", 0).isPresent());
        world.metadata.heardOf(1);
        world.settle();
        assertTrue(world.hosted.find("orders", 0).isEmpty());
    }

    @Test
    void whatIsNotOpenYetIsToldFromWhatIsNotThere() {
        createReplicated("orders");
        PartitionKey key = new PartitionKey(
                world.metadata.image().topic("orders").orElseThrow().id(), 0);
        PartitionKey elsewhere = new PartitionKey(new UUID(1, 1), 0);
        world.metadata.heardOf(Long.MAX_VALUE);
        HostedPartitions before = world.restartPartitions();
        world.settle();
        assertTrue(before.find(key).isPresent());
        assertTrue(before.mayCome(elsewhere), "the metadata is from before the start");

        world.metadata.heardOf(1);
        HostedPartitions now = world.restartPartitions();
        world.settle();
        assertFalse(now.mayCome(elsewhere));
        assertFalse(now.mayCome(key));
        full.set(true);
        now.find(key)
                .orElseThrow()
                .replica()
                .fail(new StorageException("log has failed", new IOException("No space left on device")));
        world.settle();
        assertTrue(now.find(key).isEmpty(), "it waits for space");
        assertTrue(now.mayCome(key));
        full.set(false);
        world.settle();
        assertTrue(now.find(key).isPresent());
        assertFalse(now.mayCome(key));
    }
}
