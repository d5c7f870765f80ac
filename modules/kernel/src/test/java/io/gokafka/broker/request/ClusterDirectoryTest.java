package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a broker says of a moving partition that another broker leads. */
@Timeout(60)
final class ClusterDirectoryTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");
    private static final BrokerId NEW = new BrokerId("new");

    private final BrokerWorld world = new BrokerWorld();

    @BeforeEach
    void createTopic() {
        List.of(A, B, C, NEW).forEach(world::join);
        world.consensus.setReachable(Set.of(BrokerWorld.SELF, A, B, C, NEW));
        Await.result(
                world.metadata.createTopic(new CreateTopic("t", 0, 0, Map.of(), false, List.of(List.of(A, B, C)))));
        world.reportLeader("t", A);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ClusterImage.Topic topic() {
        return world.metadata.image().topic("t").orElseThrow();
    }

    private Metadata.Partition afterMoveTo(BrokerId... replicas) {
        Await.result(world.metadata.reassign(new ReassignPartition("t", 0, Optional.of(List.of(replicas)))));
        Await.until("the move is seen", () -> topic().placements().getFirst().isMoving());
        return world.kernel.directory().describe(topic()).partitions().getFirst();
    }

    @Test
    void aPartitionIsUnderReplicatedUntilTheReplacementOfItsDeadReplicaIsCopied() {
        world.consensus.setReachable(Set.of(BrokerWorld.SELF, A, B, NEW));
        Metadata.Partition partition = afterMoveTo(A, B, NEW);

        assertEquals(List.of(A, B), partition.available());
        assertEquals(
                Map.of(NEW, "it has not caught up with the partition's leader"),
                world.kernel.directory().missing(topic().id(), partition));
    }

    @Test
    void anAddedReplicaIsNotInSyncUntilItIsCopied() {
        assertEquals(List.of(A, B, C), afterMoveTo(A, B, C, NEW).available());
    }

    @Test
    void aMoveBetweenWorkingBrokersMakesNoPartitionUnderReplicated() {
        assertEquals(List.of(A, B, NEW), afterMoveTo(A, B, NEW).available());
    }
}
