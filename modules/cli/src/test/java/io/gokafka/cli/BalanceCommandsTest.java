package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.api.request.DescribeBalance.Reason;
import io.gokafka.api.request.DescribeBalance.Step;
import io.gokafka.api.request.DescribeBalance.Work;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.PinPartitions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BalanceCommandsTest {
    private static final BrokerId ONE = new BrokerId("node1");
    private static final BrokerId TWO = new BrokerId("node2");

    private final FakeCluster cluster = new FakeCluster()
            .withTopic("orders", 2)
            .answering(AlterBalance.class, _ -> new AlterBalance.Result())
            .answering(PinPartitions.class, _ -> new PinPartitions.Result())
            .answering(DrainBroker.class, _ -> new DrainBroker.Result());

    @Test
    void aDryRunShowsThePlanAndItsBytes() {
        Step step = new Step(new TopicPartition("orders", 1), List.of(ONE), List.of(TWO), 2_500_000, Reason.REPLICAS);
        describes(Mode.PAUSED, "paused", new Work(2, 1, 4_000_000, OptionalLong.empty()), List.of(step));

        assertEquals("""
                PARTITION  FROM   TO     COPY SIZE  REASON
                orders-1   node1  node2  2.5 MB     replicas
                and 2 more

                Plan: 2 moves (4.0 MB) and 1 leader change. This was a dry run; nothing was changed.
                Balance: paused. Start it with 'gokafka brokers balance --start'.
                """, run("brokers balance --dry-run").out());
        assertEquals(List.of(new DescribeBalance(true)), cluster.asked(DescribeBalance.class));
        assertEquals(List.of(), cluster.asked(AlterBalance.class));
    }

    @Test
    void progressIsShownWithAnEstimate() {
        describes(Mode.ON, "balancing", new Work(12, 0, 1_200_000_000, OptionalLong.of(130)), List.of());

        assertEquals("""
                Balance: balancing: 12 moves (1.2 GB) and 0 leader changes left, about 2m 10s
                Pinned:  0 partitions
                """, run("brokers balance").out());
        assertTrue(run("brokers balance --output json").out().contains("\"bytes\":1200000000,\"secondsLeft\":130"));
    }

    @Test
    void atRestIsIdleInTextOnly() {
        describes(Mode.ON, "at rest", Work.NONE, List.of());

        assertTrue(run("brokers balance").out().startsWith("Balance: idle\n"));
        assertTrue(run("brokers balance --output json").out().contains("\"activity\":\"at rest\""));
    }

    @Test
    void flagsBecomeRequests() {
        describes(Mode.ON, "at rest", Work.NONE, List.of());

        for (String flags : List.of("--pause", "--start --wait", "--pin orders", "--unpin orders --partition 1")) {
            assertEquals(0, run("brokers balance " + flags).code(), flags);
        }

        assertEquals(List.of(new AlterBalance(true), new AlterBalance(false)), cluster.asked(AlterBalance.class));
        assertEquals(
                List.of(new PinPartitions("orders", List.of(), false), new PinPartitions("orders", List.of(1), true)),
                cluster.asked(PinPartitions.class));
    }

    @Test
    void flagsThatContradictEachOtherAreRefused() {
        for (String flags : List.of("--start --pause", "--dry-run --start", "--partition 1", "--pause --wait")) {
            assertEquals(2, run("brokers balance " + flags).code(), flags);
        }
    }

    @Test
    void theWaitEndsWhenThePreferredLeadersLead() {
        describes(Mode.ON, "at rest", Work.NONE, List.of());
        List<BrokerId> both = List.of(ONE, TWO);
        Deque<BrokerId> leaders = new ArrayDeque<>(List.of(TWO, ONE));
        List<BrokerInfo> brokers =
                List.of(new BrokerInfo(ONE, 1, Map.of("grpc", new HostPort("127.0.0.1", 9092)), true));
        cluster.answering(Metadata.class, request -> {
            List<Metadata.Topic> topics = new ArrayList<>();
            if (request.allTopics()) {
                Metadata.Partition partition = new Metadata.Partition(0, Optional.of(leaders.remove()), 1, both, both);
                topics.add(new Metadata.Topic("orders", new UUID(0, 1), 2, Map.of(), List.of(partition), 0));
            }
            return new Metadata.Result("cluster", brokers, Optional.of(ONE), List.of(ONE), topics, Map.of());
        });

        assertEquals(0, run("brokers balance --wait").code());
        assertEquals(List.of(), List.copyOf(leaders));
    }

    @Test
    void nobodyWaitsForAPausedBalance() {
        describes(Mode.PAUSED, "paused", Work.NONE, List.of());

        assertEquals(
                "gokafka: the balancer is not running (paused); add --start\n",
                run("brokers balance --wait").err());
    }

    @Test
    void aDrainNamesThePartitionsThatWillBeOffline() {
        assertTrue(run("brokers drain node1").out().contains("the only replica of 2 partitions"));
        assertEquals(
                "broker node1 is no longer drained\n",
                run("brokers drain node1 --cancel").out());

        assertEquals(
                List.of(new DrainBroker(ONE, false), new DrainBroker(ONE, true)), cluster.asked(DrainBroker.class));
    }

    private void describes(Mode mode, String activity, Work left, List<Step> steps) {
        cluster.answering(
                DescribeBalance.class,
                _ -> new DescribeBalance.Result(
                        mode,
                        activity,
                        activity.equals("at rest"),
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        false,
                        left,
                        steps));
    }

    private Shell.Result run(String command) {
        return new Shell(cluster).run(command.split(" "));
    }
}
