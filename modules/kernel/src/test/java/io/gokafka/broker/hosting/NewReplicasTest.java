package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How other brokers hear which new replicas have caught up. */
@Timeout(60)
final class NewReplicasTest {
    private static final BrokerId SELF = BrokerWorld.SELF;
    private static final BrokerId OLD = new BrokerId("old");
    private static final BrokerId FAST = new BrokerId("fast");
    private static final BrokerId SLOW = new BrokerId("slow");
    private static final Set<BrokerId> ALL = Set.of(SELF, OLD, FAST, SLOW);

    private final BrokerWorld world = new BrokerWorld();

    @BeforeEach
    void join() {
        List.of(OLD, FAST, SLOW).forEach(world::join);
        world.consensus.setReachable(ALL);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ClusterImage.Topic topic() {
        return world.metadata.image().topic("t").orElseThrow();
    }

    private ClusterImage.PartitionKey key() {
        return new ClusterImage.PartitionKey(topic().id(), 0);
    }

    private Metadata.Partition told() {
        return world.kernel
                .directory()
                .describeForClient(topic(), ALL)
                .partitions()
                .getFirst();
    }

    private void hearOfVoters(long term, BrokerId... voters) throws InterruptedException {
        GroupStatus group = new GroupStatus(new Role.Leader(term, OLD, 1), List.of(voters), 1, 0, Map.of());
        ReplicaReports ofLeader = new HostedPartitions().reports();
        ofLeader.moved(
                key(), NewReplicas.of(key(), group, world.metadata.image()).flatMap(NewReplicas::votersOfMove));
        world.hosted
                .reports()
                .told(
                        OLD,
                        ReplicaReport.of(ofLeader.await(OLD, 0, Duration.ZERO).toAnswer()));
    }

    @Test
    void aNewReplicaIsInSyncOnceTheLeaderOfThisTermNamesItAsAVoter() throws InterruptedException {
        Await.result(world.metadata.createTopic(new CreateTopic("t", 0, 0, Map.of(), false, List.of(List.of(OLD)))));
        world.reportLeader("t", OLD);
        Await.result(world.send(new ReassignPartition("t", 0, Optional.of(List.of(FAST, SLOW)))));

        hearOfVoters(told().term() - 1, FAST, SLOW, OLD);
        assertEquals(List.of(OLD), told().available());

        hearOfVoters(told().term(), FAST, OLD);
        assertEquals(List.of(FAST, OLD), told().available());
    }

    @Test
    void aLeaderReportsAnEmptyReplicaThatWasAddedWithoutAMove() {
        Await.result(world.send(new CreateTopic("t", 0, 0, Map.of(), false, List.of(List.of(SELF)))));
        world.group("t", 0).holdNewVoters();
        ClusterImage before = world.metadata.image();
        try (var _ = new ReplicaWatch(
                SELF,
                world.metadata,
                world.hosted,
                world.consensus,
                (_, _, _) -> new DescribeReplicas.Result(1, List.of(), List.of(), List.of()))) {
            Await.result(world.metadata.change(
                    _ -> List.of(new ClusterRecord.ReplicasAssigned(topic().id(), 0, List.of(SELF, SLOW)))));

            assertEquals(
                    ReplicaReports.BEHIND,
                    Await.value(
                            "the replica is reported",
                            () -> world.hosted.reports().reason(SELF, key(), SLOW, Optional.of(SELF))));
            assertEquals(List.of(key()), NewReplicas.reassigned(before, world.metadata.image()));
        }
    }
}
