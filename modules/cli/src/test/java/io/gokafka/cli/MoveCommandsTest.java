package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.ReassignPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The commands that reassign many partitions, and those that show reassignments. */
class MoveCommandsTest {
    private static final BrokerId NODE1 = new BrokerId("node1");
    private static final BrokerId NODE2 = new BrokerId("node2");
    private static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    private static final List<PlannedMove> PLAN = List.of(new PlannedMove(ORDERS, List.of(NODE1), List.of(NODE2)));

    private final FakeCluster cluster = new FakeCluster()
            .withTopic("orders", 2)
            .answering(AlterReplicationFactor.class, _ -> new AlterReplicationFactor.Result(PLAN))
            .answering(MoveReplicas.class, _ -> new MoveReplicas.Result(PLAN));

    private Shell.Result run(int code, String command) {
        Shell.Result result = new Shell(cluster).run(command.split(" "));
        assertEquals(code, result.code(), result.err());
        return result;
    }

    private void moving(String... topics) {
        List<Reassignment> moves = List.of(topics).stream()
                .map(topic -> new Reassignment(topic, 1, List.of(NODE2, NODE1), List.of(NODE2), List.of(NODE1)))
                .toList();
        cluster.answering(ListReassignments.class, _ -> new ListReassignments.Result(moves));
    }

    @Test
    void theReplicationFactorIsAltered() {
        assertEquals(
                "altered topic orders; moving 1 partition, see 'gokafka topics moves'\n  replication factor: 1 -> 2\n",
                run(0, "topics alter orders --replication-factor 2").out());
        assertEquals(
                List.of(new AlterReplicationFactor("orders", 2, false)), cluster.asked(AlterReplicationFactor.class));
    }

    @Test
    void aWaitFailsWhenTheMovesWereCancelled() {
        moving();
        assertTrue(run(1, "topics alter orders --replication-factor 2 --wait")
                .err()
                .contains("the replication factor is now 1"));
        assertTrue(run(1, "topics move orders --all --to node2 --wait").err().contains("orders-1 is now on node1"));
    }

    @Test
    void aDryRunMovesNothing() {
        assertEquals("""
                PARTITION  FROM   TO
                orders-1   node1  node2
                would move 1 partition
                """, run(0, "topics move --from node1 --dry-run").out());
        assertEquals(
                List.of(new MoveReplicas(Optional.empty(), Optional.of(NODE1), List.of(), true)),
                cluster.asked(MoveReplicas.class));
    }

    @Test
    void aWholeTopicIsMovedAndItsMovesAreCancelled() {
        assertEquals(
                "moving 1 partition; see 'gokafka topics moves'\n",
                run(0, "topics move orders --all --to node2").out());
        assertEquals(
                new MoveReplicas(Optional.of("orders"), Optional.empty(), List.of(NODE2), false),
                cluster.asked(MoveReplicas.class).getLast());

        moving("orders", "other");
        cluster.answering(ReassignPartition.class, _ -> new ReassignPartition.Result());
        assertEquals(
                "canceled the reassignment of 1 partition\n",
                run(0, "topics move orders --all --cancel").out());
        assertEquals(
                List.of(new ReassignPartition("orders", 1, Optional.empty())), cluster.asked(ReassignPartition.class));
        assertTrue(run(2, "topics move orders --all --from node1").err().contains("mutually exclusive"));
    }

    @Test
    void movesAreShownWithTheirProgress() {
        moving("orders");
        cluster.answering(
                DescribeStatus.class,
                _ -> new DescribeStatus.Result(
                        "c",
                        List.of(),
                        new DescribeStatus.Counts(1, 2, 0, 0, 0),
                        DescribeUsage.Traffic.NONE,
                        List.of(new DescribeStatus.Move(
                                ORDERS, List.of(NODE2), 1_000_000, 4_000_000, OptionalLong.of(90))),
                        List.of()));
        String summary = "Moving 1 partition: 1.0 MB of 4.0 MB copied, about 1m 30s left.";

        Shell.Result moves = run(0, "topics moves");
        assertTrue(moves.out().contains("1.0 MB of 4.0 MB  1m 30s"), moves.out());
        assertTrue(moves.err().startsWith(summary), moves.err());
        String status = run(0, "status").out();
        assertTrue(status.contains(summary), status);
        assertTrue(status.contains("1 topic, 0 groups\nPartitions: 2 (including internal), 0 offline"), status);
    }

    @Test
    void singleBrokerShowsTheReplicasThatExist() {
        Metadata.Partition only = new Metadata.Partition(0, Optional.of(NODE1), 1, List.of(NODE1), List.of(NODE1));
        cluster.withTopic(new Metadata.Topic("orders", new UUID(0, 0), 3, Map.of(), List.of(only), 0));

        assertTrue(run(0, "topics list").out().contains("1 (grows to 3 as brokers join)"));
        assertTrue(run(0, "topics describe orders").out().contains("factor:  1 (grows to 3 as brokers join)"));
        Shell.Result check = new Shell(cluster)
                .input("topics: {orders: {replication-factor: 3}}")
                .run("apply", "-", "--check");
        assertTrue(check.err().contains("fewer than 3 replicas"), check.err());
        assertTrue(check.out().contains("except as noted in the warnings"), check.out());
    }

    @Test
    void unevenReplicationFactorsAreTold() {
        Metadata.Partition only = new Metadata.Partition(0, Optional.of(NODE1), 1, List.of(NODE1), List.of(NODE1));
        cluster.withTopic(new Metadata.Topic("orders", new UUID(0, 0), 3, Map.of(), List.of(only), 1));

        assertTrue(run(0, "topics list").out().contains("1 to 3 (uneven)"));
        Shell.Result described = run(0, "topics describe orders");
        assertTrue(described.out().contains("Replication factor:  1 to 3 (uneven)\n"), described.out());
        assertTrue(described.err().contains("topics alter orders --replication-factor N"), described.err());
    }

    @Test
    void twoReplicasGetAWarningWithTheRemedy() {
        cluster.withDeadBroker(NODE2).answering(CreateTopic.class, _ -> {
            List<BrokerId> both = List.of(NODE1, NODE2);
            Metadata.Topic pair = new Metadata.Topic(
                    "pair",
                    new UUID(1, 1),
                    2,
                    Map.of(),
                    List.of(new Metadata.Partition(0, Optional.of(NODE1), 1, both, both)),
                    0);
            cluster.withTopic(pair);
            return new CreateTopic.Result(pair);
        });
        assertTrue(run(0, "topics create pair --replication-factor 2")
                .err()
                .endsWith("Add a third broker, then run 'gokafka topics alter pair --replication-factor 3'.\n"));

        cluster.withDeadBroker(new BrokerId("node3"));
        assertTrue(run(0, "topics alter orders --replication-factor 2")
                .err()
                .endsWith("restarts. Run 'gokafka topics alter orders --replication-factor 3'.\n"));
        assertEquals("", run(0, "topics alter orders --replication-factor 3").err());
    }
}
