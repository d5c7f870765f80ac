package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RecoverPartition;
import io.gokafka.api.request.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TopicAdminCommandsTest {
    private static final BrokerId NODE1 = new BrokerId("node1");
    private static final BrokerId NODE2 = new BrokerId("node2");

    private final FakeCluster cluster = new FakeCluster().withTopic("orders", 2);

    @Test
    void settingsAndPartitionsAreAltered() {
        cluster.answering(AlterTopicConfig.class, _ -> new AlterTopicConfig.Result())
                .answering(CreatePartitions.class, _ -> new CreatePartitions.Result())
                .answering(
                        DescribeConfig.class,
                        _ -> new DescribeConfig.Result(List.of(new DescribeConfig.Entry(
                                "segment.ms",
                                Optional.of("5"),
                                Source.TOPIC,
                                DescribeConfig.Type.LONG,
                                false,
                                "",
                                List.of(new DescribeConfig.Fallback("86400000", Source.DEFAULT))))));

        refused(
                2,
                "gokafka: unknown topic setting 'segment.mss' (did you mean segment.ms?); see 'gokafka topics settings orders'\n",
                "topics",
                "alter",
                "orders",
                "--delete-config",
                "segment.mss");
        assertEquals(
                """
                altered topic orders
                  retention.ms: empty (inherited) -> 5 milliseconds
                  segment.ms: 5 milliseconds -> 1 day (inherited)
                  partitions: 2 -> 6
                """,
                run(
                        "topics",
                        "alter",
                        "orders",
                        "--config",
                        "retention.ms=5",
                        "--delete-config",
                        "segment.ms",
                        "--partitions",
                        "6"));
        assertEquals(
                List.of(
                        new Change("retention.ms", Operation.SET, Optional.of("5")),
                        new Change("segment.ms", Operation.DELETE, Optional.empty())),
                cluster.asked(AlterTopicConfig.class).getLast().changes());
        assertFalse(cluster.asked(AlterTopicConfig.class).getLast().validateOnly());
        assertEquals(6, cluster.asked(CreatePartitions.class).getFirst().total());
    }

    @Test
    void alterationThatGotHalfwayIsToldAsThat() {
        cluster.answering(AlterTopicConfig.class, _ -> new AlterTopicConfig.Result())
                .answering(CreatePartitions.class, _ -> {
                    throw new RequestException(ErrorCode.INVALID_PARTITIONS, "topic 'orders' has 2 partitions already");
                });

        refused(
                1,
                "gokafka: topic 'orders' has 2 partitions already\n",
                "topics",
                "alter",
                "orders",
                "--partitions",
                "2");
        refused(
                1,
                "gokafka: topic 'orders' has 2 partitions already; the settings were changed, but the partition count was not\n",
                "topics",
                "alter",
                "orders",
                "--config",
                "a=b",
                "--partitions",
                "2");
    }

    @Test
    void badSettingIsToldInOneLine() {
        cluster.answering(AlterTopicConfig.class, _ -> {
            throw new RequestException(ErrorCode.INVALID_CONFIG, "'x' is no setting of a topic");
        });

        refused(1, "gokafka: 'x' is no setting of a topic\n", "topics", "alter", "orders", "--config", "x=1");
    }

    @Test
    void settingsAreShownWithTheirSource() {
        cluster.answering(
                DescribeConfig.class,
                _ -> new DescribeConfig.Result(List.of(
                        new DescribeConfig.Entry(
                                "a.ms", Optional.of("5"), Source.TOPIC, DescribeConfig.Type.LONG, false, "What a is."),
                        new DescribeConfig.Entry(
                                "b", Optional.empty(), Source.DEFAULT, DescribeConfig.Type.STRING, true, ""))));

        assertEquals("""
                SETTING  VALUE  SOURCE
                a.ms         5  topic
                b            -  default
                """, run("topics", "settings", "orders"));
        assertEquals(
                "[{\"name\":\"a.ms\",\"value\":\"5\",\"source\":\"topic\",\"type\":\"long\","
                        + "\"documentation\":\"What a is.\"},"
                        + "{\"name\":\"b\",\"value\":null,\"source\":\"default\",\"type\":\"string\","
                        + "\"documentation\":\"\"}]\n",
                run("topics", "settings", "orders", "--output", "json"));
        assertTrue(run("topics", "describe", "orders").contains("Settings:            a.ms=5 (topic)\n"));
    }

    @Test
    void topicIsCreatedOnCertainBrokers() {
        run("topics", "create", "new", "--replicas", "node1,node2", "--replicas", "node2,node1");

        assertEquals(
                List.of(List.of(NODE1, NODE2), List.of(NODE2, NODE1)),
                cluster.asked(CreateTopic.class).getFirst().assignments());
    }

    @Test
    void moveIsBegunGivenUpAndListed() {
        cluster.answering(ReassignPartition.class, _ -> new ReassignPartition.Result())
                .answering(
                        ListReassignments.class,
                        _ -> new ListReassignments.Result(List.of(
                                new Reassignment("orders", 1, List.of(NODE2, NODE1), List.of(NODE2), List.of(NODE1)))));

        assertEquals(
                "moving orders-1 to node2; see 'gokafka topics moves'\n",
                run("topics", "move", "orders", "--partition", "1", "--to", "node2"));
        assertEquals(
                "canceled the reassignment of orders-1\n",
                run("topics", "move", "orders", "--partition", "1", "--cancel"));
        assertEquals(
                List.of(
                        new ReassignPartition("orders", 1, Optional.of(List.of(NODE2))),
                        new ReassignPartition("orders", 1, Optional.empty())),
                cluster.asked(ReassignPartition.class));
        assertEquals("""
                TOPIC   PARTITION  REPLICAS     ADDING  REMOVING
                orders          1  node2,node1  node2   node1
                """, run("topics", "moves"));
        assertTrue(
                run("topics", "describe", "orders").contains("node1  +node2 -node1 "),
                run("topics", "describe", "orders"));
    }

    @Test
    void topicIsDescribedWhileTheMetadataHasNoLeader() {
        Shell.Result result =
                new Shell(cluster.withoutMetadataLeader()).run("topics", "describe", "orders", "--timeout", "1s");

        assertEquals(0, result.code(), result.err());
        assertTrue(result.out().contains("node1"), result.out());
        assertEquals("""
                warning: reassignments are not shown: there is no metadata leader
                warning: the broker at 127.0.0.1:9092 sees no metadata leader, so its responses may be stale
                """, result.err());
    }

    @Test
    void throttlesAreChangedAndShown() {
        OptionalLong none = OptionalLong.empty();
        cluster.answering(AlterThrottle.class, _ -> new AlterThrottle.Result())
                .answering(
                        DescribeThrottles.class,
                        _ -> new DescribeThrottles.Result(
                                32 << 20,
                                List.of(new DescribeThrottles.Throttle(
                                        Optional.of(NODE1), OptionalLong.of(1_000_000), none))));

        assertEquals("""
                BROKER     SEND        RECEIVE  SOURCE
                (default)  32MiB/s     32MiB/s  move-rate
                node1      1000000B/s  32MiB/s  broker
                """, run("brokers", "throttle"));
        run("brokers", "throttle", "--rate", "100MiB/s");
        run("brokers", "throttle", "node1", "--send", "default");
        run("brokers", "throttle", "node1", "--receive", "unlimited");
        assertEquals(
                List.of(
                        new AlterThrottle(
                                Optional.empty(), OptionalLong.of(100 << 20), OptionalLong.of(100 << 20), false),
                        new AlterThrottle(Optional.of(NODE1), OptionalLong.of(AlterThrottle.REMOVE), none, false),
                        new AlterThrottle(Optional.of(NODE1), none, OptionalLong.of(Long.MAX_VALUE), false)),
                cluster.asked(AlterThrottle.class));
        refused(
                2,
                "gokafka: --rate: the rate must be at least 1 byte per second, not 0; 'unlimited' and 'default' are also accepted\n",
                "brokers",
                "throttle",
                "--rate",
                "0");
        refused(
                1,
                "gokafka: broker 'node9' does not exist; see 'gokafka brokers list'\n",
                "brokers",
                "throttle",
                "node9");
    }

    @Test
    void moveThatCannotBeIsTold() {
        cluster.answering(ReassignPartition.class, _ -> {
            throw new RequestException(ErrorCode.INVALID_REPLICA_ASSIGNMENT, "there is no broker 'node9'");
        });

        refused(
                1,
                "gokafka: there is no broker 'node9'\n",
                "topics",
                "move",
                "orders",
                "--partition",
                "0",
                "--to",
                "node9");
    }

    @Test
    void preferredReplicasAreElectedWhereTheyDoNotLead() {
        cluster.withTopic(topic(
                        partition(0, NODE2, NODE1, NODE2),
                        partition(1, NODE1, NODE1, NODE2),
                        partition(2, NODE1, NODE2, NODE1)))
                .answering(ElectLeader.class, _ -> new ElectLeader.Result());

        assertEquals("""
                TOPIC  PARTITION  PREFERRED  RESULT
                moved          0  node1      elected
                moved          2  node2      elected
                """, run("topics", "elect-leaders"));
        assertEquals(
                List.of(new ElectLeader("moved", 0), new ElectLeader("moved", 2)), cluster.asked(ElectLeader.class));
        assertEquals(
                "all partitions are already led by their preferred replica\n",
                run("topics", "elect-leaders", "orders"));
    }

    @Test
    void partitionsWithoutALeaderGoOnOnceLossIsAccepted() {
        refuseRecoveryWithoutLoss();
        Metadata.Partition leaderless =
                new Metadata.Partition(1, Optional.empty(), 4, List.of(NODE1, NODE2), List.of(NODE2));
        cluster.withDeadBroker(NODE2);
        cluster.withTopic(topic(partition(0, NODE2, NODE1, NODE2), leaderless)).answering(ElectLeader.class, elect -> {
            if (elect.partition() == 0) {
                throw new RequestException(ErrorCode.ELECTION_NOT_NEEDED, "it has a leader");
            }
            return new ElectLeader.Result();
        });
        Shell.Result refused = new Shell(cluster).run("topics", "recover", "moved");
        assertTrue(refused.err().contains("pass --accept-loss"), refused.err());
        assertEquals(List.of(), cluster.asked(ElectLeader.class));
        assertEquals("""
                TOPIC  PARTITION  LEADER  RESULT
                moved          1       -  recovered
                broker node2 is down; if it is permanently lost, re-replicate its partitions with: gokafka brokers remove node2
                """, run("topics", "recover", "moved", "--accept-loss"));
        assertEquals(
                List.of(new ElectLeader("moved", 0, true), new ElectLeader("moved", 1, true)),
                cluster.asked(ElectLeader.class));
    }

    @Test
    void acceptingALossIsNotAdvisedWhenNoReplicaRuns() {
        refuseRecoveryWithoutLoss();
        cluster.withDeadBroker(NODE2)
                .withTopic(topic(new Metadata.Partition(0, Optional.empty(), 4, List.of(NODE2), List.of())));
        String advice = new Shell(cluster).run("topics", "recover", "moved").err();
        assertTrue(advice.contains("no running broker has a replica") && !advice.contains("--accept-loss"), advice);
    }

    @Test
    void electionsThatFailAreToldBesideThoseThatSucceed() {
        Metadata.Partition dead =
                new Metadata.Partition(1, Optional.of(NODE2), 4, List.of(NODE1, NODE2), List.of(NODE2));
        cluster.withTopic(topic(partition(0, NODE2, NODE1, NODE2), dead, partition(2, NODE1, NODE2, NODE1)))
                .answering(ElectLeader.class, elect -> {
                    if (elect.partition() == 2) {
                        throw new RequestException(ErrorCode.UNKNOWN_PARTITION, "it is gone");
                    }
                    return new ElectLeader.Result();
                });

        Shell.Result result = new Shell(cluster).run("topics", "elect-leaders", "moved");

        assertEquals(1, result.code());
        assertEquals("""
                TOPIC  PARTITION  PREFERRED  RESULT
                moved          0  node1      elected
                moved          1  node1      the preferred replica is not in sync
                moved          2  node2      it is gone
                """, result.out());
    }

    @Test
    void recordsAreDeletedUpToAnOffsetOrAllOfThem() {
        cluster.answering(
                DeleteRecords.class,
                delete -> new DeleteRecords.Result(
                        delete.offset() == DeleteRecords.HIGH_WATERMARK ? 99 : delete.offset()));

        assertEquals(
                "orders-1 now starts at offset 7\n",
                run("topics", "delete-records", "orders", "--partition", "1", "--before-offset", "7"));
        assertEquals(
                "{\"topic\":\"orders\",\"partition\":1,\"firstOffset\":99}\n",
                run(
                        "topics",
                        "delete-records",
                        "orders",
                        "--partition",
                        "1",
                        "--before-offset",
                        "end",
                        "--output",
                        "json"));
    }

    @Test
    void producersOfAPartitionAreListed() {
        cluster.answering(
                DescribeProducers.class,
                _ -> new DescribeProducers.Result(List.of(
                        new DescribeProducers.Producer(7, (short) 1, 41, 1_700_000_000_000L, 0, 17),
                        new DescribeProducers.Producer(8, (short) 0, 3, -1, -1, -1))));

        assertEquals("""
                PRODUCER ID  EPOCH  LAST SEQUENCE  LAST TIMESTAMP        TXN START OFFSET
                          7      1             41  2023-11-14T22:13:20Z                17
                          8      0              3  -                                    -
                """, run("topics", "producers", "orders", "--partition", "0"));
    }

    @Test
    @Tag("slow")
    void clusterThatIsDownIsToldWithItsOwnExitCode() {
        cluster.down();
        List<List<String>> commands = List.of(
                List.of("topics", "moves"),
                List.of("topics", "alter", "orders", "--config", "a=b"),
                List.of("topics", "elect-leaders"),
                List.of("topics", "delete-records", "orders", "--partition", "0", "--before-offset", "1"));
        for (List<String> command : commands) {
            List<String> words = new ArrayList<>(command);
            words.addAll(List.of("--timeout", "50ms"));
            Shell.Result result = new Shell(cluster).run(words.toArray(String[]::new));
            assertEquals(3, result.code(), result.err());
            assertEquals(1, result.err().lines().count(), result.err());
        }
    }

    private void refuseRecoveryWithoutLoss() {
        cluster.answering(RecoverPartition.class, _ -> {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "acknowledged records may be lost");
        });
    }

    private static Metadata.Topic topic(Metadata.Partition... partitions) {
        return new Metadata.Topic("moved", new UUID(1, 1), 2, Map.of(), List.of(partitions), 0);
    }

    private static Metadata.Partition partition(int number, BrokerId leader, BrokerId... replicas) {
        return new Metadata.Partition(number, Optional.of(leader), 4, List.of(replicas), List.of(replicas));
    }

    private String run(String... args) {
        Shell.Result result = new Shell(cluster).run(args);
        assertEquals(0, result.code(), result.err());
        return result.out();
    }

    private void refused(int code, String message, String... args) {
        Shell.Result result = new Shell(cluster).run(args);
        assertEquals(code, result.code());
        assertEquals(message, result.err());
    }
}
