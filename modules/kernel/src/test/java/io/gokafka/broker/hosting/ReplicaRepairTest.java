package io.gokafka.broker.hosting;

import static io.gokafka.broker.fake.TestBatches.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.DamagedFiles;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Which replicas a broker sets aside or opens again, after damage or a shortage. */
final class ReplicaRepairTest extends HostFixture {
    @Test
    void aReplicaThatIsFoundDamagedBeginsAnewAndKeepsWhatItHadAside() throws IOException {
        createReplicated("orders");
        world.produce("orders", 0, plain("a"));
        Replica damaged = replica("orders");
        damaged.fail(new CorruptLogException("entry 2 is damaged"));
        world.reportLeader("orders", OTHER);
        assertReopened("orders", damaged);
        assertTrue(replica("orders").fault().isEmpty());
        assertEquals(0, replica("orders").log().bounds().endOffset());
        assertFalse(world.group("orders", 0).mayBeNew(), "others have what was acknowledged");
        assertTrue(names().contains(damaged.id() + "~damaged"));
    }

    /** An operator let another replica lead while this broker was away. */
    @Test
    void aReplicaThatItsGroupWentOnWithoutBeginsAnewAndKeepsWhatItHadAside() throws IOException {
        createReplicated("orders");
        world.produce("orders", 0, plain("a"));
        Replica left = replica("orders");
        left.fail(new ConsensusException.Diverged("the leader's log differs"));
        world.reportLeader("orders", OTHER);
        assertReopened("orders", left);
        assertEquals(0, replica("orders").log().bounds().endOffset());
        assertTrue(names().contains(left.id() + "~damaged"));
    }

    @Test
    void aDamagedReplicaThatHasNoSpaceToBeginAnewWaitsForIt() throws IOException {
        createReplicated("orders");
        world.produce("orders", 0, plain("a"));
        Replica damaged = replica("orders");
        full.set(true);
        damaged.fail(new CorruptLogException("entry 2 is damaged"));
        world.reportLeader("orders", OTHER);
        world.settle();
        assertTrue(world.hosted.find("orders", 0).isEmpty());
        full.set(false);
        assertReopened("orders", damaged);
        assertEquals(0, replica("orders").log().bounds().endOffset());
        assertFalse(world.group("orders", 0).mayBeNew(), "others have what was acknowledged");
        assertTrue(names().contains(damaged.id() + "~damaged"));
    }

    @Test
    void damageThatAReaderMeetsIsRepaired() throws IOException {
        createReplicated("orders");
        world.produce("orders", 0, plain("first value"));
        Replica damaged = replica("orders");
        DamagedFiles.flipABit(folder, "first value");
        damaged.fail(Await.value("the scrub finds it", () -> damageIn(damaged)));
        world.reportLeader("orders", OTHER);
        assertReopened("orders", damaged);
    }

    private static Optional<CorruptLogException> damageIn(Replica replica) {
        try {
            new LogScrub(replica, read -> {}).run();
            return Optional.empty();
        } catch (CorruptLogException e) {
            return Optional.of(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theOnlyReplicaIsLeftAsItIs() throws IOException {
        world.createTopic("orders", 1);
        world.produce("orders", 0, plain("a"));
        Replica damaged = replica("orders");
        damaged.fail(new CorruptLogException("entry 2 is damaged"));
        world.settle();
        assertSame(damaged, replica("orders"));
        assertFalse(names().contains(damaged.id() + "~damaged"));
    }

    /** The others may have been assigned a moment ago: nobody but this broker can fill them. */
    @Test
    void aDamagedLogStaysUntilAnotherBrokerLeads() throws IOException {
        world.createTopic("orders", 1);
        world.produce("orders", 0, plain("a"));
        world.join(OTHER);
        world.result(world.send(new ReassignPartition("orders", 0, Optional.of(List.of(BrokerWorld.SELF, OTHER)))));
        Replica found = replica("orders");
        found.fail(new CorruptLogException("entry 2 is damaged"));
        world.settle();
        assertSame(found, replica("orders"));
        assertFalse(names().contains(found.id() + "~damaged"));
        world.reportLeader("orders", OTHER);
        assertReopened("orders", found);
        assertTrue(names().contains(found.id() + "~damaged"));
    }

    @Test
    void aLogThatIsFoundDamagedWhenItIsOpenedStaysUntilAnotherBrokerLeads() throws IOException {
        createReplicated("orders");
        world.produce("orders", 0, plain("a"));
        LogId log = replica("orders").id();
        unreadable.add(log);
        HostedPartitions now = world.restartPartitions();
        world.settle();
        assertFalse(names().contains(log + "~damaged"));
        world.reportLeader("orders", OTHER);
        world.settle();
        assertTrue(now.find("orders", 0).isPresent());
        assertTrue(names().contains(log + "~damaged"));
    }

    /** The last leader's log may be damaged too, as when the same file is missing on each broker. */
    @Test
    void aDamagedLogStaysWhileTheLastLeaderDoesNotAnswer() throws IOException {
        createReplicated("orders");
        Replica damaged = replica("orders");
        AtomicInteger questions = new AtomicInteger();
        world.leaders = (keys, _, _) -> {
            questions.addAndGet(keys.size());
            return Map.of();
        };
        damaged.fail(new CorruptLogException("a file is missing"));
        world.reportLeader("orders", OTHER);
        world.until("the leader was asked several times", () -> {
            world.settle();
            return questions.get() > 2;
        });
        assertFalse(names().contains(damaged.id() + "~damaged"));

        PartitionKey key = key("orders");
        DescribeLeaders.Leader leader =
                new DescribeLeaders.Leader(new DescribeLeaders.Partition(key.topic(), 0), true, 0, List.of(), 0);
        world.leaders = (_, _, _) -> Map.of(key, leader);
        assertReopened("orders", damaged);
    }

    @Test
    void aReplicaThatFailsForAnotherReasonStaysStopped() {
        createReplicated("orders");
        Replica failed = replica("orders");
        failed.fail(new StorageException("log has failed", new IOException("Input/output error")));
        world.settle();
        assertSame(failed, replica("orders"));
    }

    @Test
    void aReplicaThatAFullDiskStoppedGoesOnWithItsLogWhenThereIsSpace() throws IOException {
        createReplicated("orders");
        world.produce("orders", 0, plain("a"));
        Replica stopped = replica("orders");
        freeSpace.fill();
        stopped.fail(new StorageException("log has failed", new IOException("No space left on device")));
        world.settle();
        assertSame(stopped, replica("orders"));
        freeSpace.leaveReserve();
        assertReopened("orders", stopped);
        assertEquals(1, replica("orders").log().bounds().endOffset(), "what it had");
        assertFalse(world.group("orders", 0).mayBeNew());
        assertFalse(names().contains(stopped.id() + "~damaged"));
    }

    @Test
    void aReplicaThatStoppedForWantOfFilesGoesOnWithItsLogOnceItMayOpenSome() throws IOException {
        world.createTopic("orders", 1);
        world.produce("orders", 0, plain("a"));
        Replica stopped = replica("orders");
        PartitionKey key = key("orders");
        outOfFiles.set(true);
        stopped.fail(new StorageException(
                "log has failed", new FileSystemException("segment", null, "Too many open files")));
        world.settle();
        assertTrue(world.hosted.find(key).isEmpty());
        assertTrue(world.hosted.mayCome(key), "it has what was acknowledged");
        assertTrue(world.hosted.absences().find(key).orElseThrow().reason().contains("Too many open files"));
        assertEquals(List.of(), described("orders").available());
        assertEquals(Optional.of(BrokerWorld.SELF), described("orders").leader(), "it is to be asked for it");

        CompletableFuture<Long> written = CompletableFuture.supplyAsync(() -> world.produce("orders", 0, plain("b")));
        outOfFiles.set(false);
        world.settle();
        assertEquals(1, Await.result(written), "after what it had");
        assertFalse(names().contains(stopped.id() + "~damaged"));
        world.until("it is in order", () -> described("orders").available().equals(List.of(BrokerWorld.SELF)));
    }

    private PartitionKey key(String topic) {
        return new PartitionKey(
                world.metadata.image().topic(topic).orElseThrow().id(), 0);
    }

    private Metadata.Partition described(String topic) {
        return Await.result(world.send(new Metadata(List.of(topic), false, false)))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    @Test
    void aReplicaThatIsGivenUpIsMissing() {
        createReplicated("orders");
        assertEquals(
                Set.of(BrokerWorld.SELF, OTHER), Set.copyOf(described("orders").available()));
        replica("orders").fail(new StorageException("log has failed", new IOException("Input/output error")));
        world.until("it is missing", () -> described("orders").available().equals(List.of(OTHER)));
    }

    /** It may have what was acknowledged: it is not passed over, as a damaged one is, when an operator lets another one lead. */
    @Test
    void aReplicaThatAFullDiskStoppedIsWaitedFor() {
        world.createTopic("orders", 1);
        world.group("orders", 0).follow(Optional.empty());
        freeSpace.fill();
        replica("orders").fail(new StorageException("log has failed", new IOException("No space left on device")));
        Throwable refusal = Await.failure(world.send(new ElectLeader("orders", 0, true)));
        assertTrue(String.valueOf(refusal.getMessage()).contains("its disk is full"), refusal.getMessage());
    }

    /** With the others that remember nothing either: else it would never have a leader. */
    @Test
    void aReplicaThatAFullDiskStoppedBeforeItsGroupHadALeaderMayBeginIt() {
        world.consensus.leadWhenTold();
        world.beginTopic("orders");
        Replica stopped = replica("orders");
        stopped.fail(new StorageException("vote cannot be stored", new IOException("No space left on device")));
        assertReopened("orders", stopped);
        FakeGroup group = world.group("orders", 0);
        assertTrue(group.mayBeNew());
        group.lead();
        world.until("the cluster knows its leader", () -> !group.mayBeNew());
    }
}
