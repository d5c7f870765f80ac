package io.gokafka.broker.feature.management.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Broker b gets a copy of two partitions, of 1,000 and 5,000 bytes. */
class MoveEstimatesTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final List<BrokerId> BOTH = List.of(A, B);
    private static final long[] SIZES = {1_000, 5_000};

    private ClusterStats clusterStats = ClusterStats.NONE;
    private long seconds = 1_000;

    /** Surveys two seconds later; returns the seconds left of each move, -1 for none. */
    private List<Long> estimatesAt(long... copied) {
        List<Metadata.Partition> partitions = IntStream.range(0, 2)
                .mapToObj(p -> new Metadata.Partition(p, Optional.of(A), 1, BOTH, BOTH))
                .toList();
        List<Reassignment> moves = IntStream.range(0, 2)
                .filter(p -> copied[p] < SIZES[p])
                .mapToObj(p -> new Reassignment("t", p, BOTH, List.of(B), List.of()))
                .toList();
        clusterStats(new Metadata.Topic("t", new UUID(0, 1), 2, Map.of(), partitions, 0), moves, true, copied);
        return clusterStats.status().moves().stream()
                .map(move -> move.secondsLeft().orElse(-1))
                .toList();
    }

    private void clusterStats(Metadata.Topic topic, List<Reassignment> moves, boolean isBUp, long... copied) {
        seconds += 2;
        List<BrokerInfo> brokers = List.of(new BrokerInfo(A, 1, Map.of(), true), new BrokerInfo(B, 2, Map.of(), isBUp));
        Metadata.Result cluster = new Metadata.Result("c", brokers, Optional.of(A), BOTH, List.of(topic), Map.of());
        clusterStats = StatsBuilder.of(
                new Readings(seconds * 1_000, cluster, moves, Map.of(A, usage(SIZES), B, usage(copied))),
                Map.of(),
                clusterStats);
    }

    private static DescribeUsage.Result usage(long... bytes) {
        List<DescribeUsage.Log> logs = IntStream.range(0, bytes.length)
                .mapToObj(p -> new DescribeUsage.Log(new TopicPartition("t", p), bytes[p], 0, 1, true))
                .toList();
        return new DescribeUsage.Result(
                "1", Duration.ZERO, new DescribeUsage.Disk(100, 50, 1), List.of(), logs, Map.of(), List.of(), 0, false);
    }

    @Test
    void aLargeMoveGetsTheShareOfASmallOneThatHasEnded() {
        assertEquals(List.of(-1L, -1L), estimatesAt(0, 0));
        assertEquals(List.of(18L, 58L), estimatesAt(100, 100));
        assertEquals(5_800, clusterStats.status().bytesLeftToMove());
    }

    @Test
    void aMoveThatHasEndedCountsForThePace() {
        estimatesAt(800, 0);
        assertEquals(List.of(50L), estimatesAt(1_000, 0));
    }

    @Test
    void aPauseBetweenTwoBatchesKeepsTheEstimateButAStandstillDoesNot() {
        estimatesAt(1_000, 0);
        assertEquals(List.of(8L), estimatesAt(1_000, 1_000));
        assertEquals(List.of(10L), estimatesAt(1_000, 1_000));
        IntStream.range(0, 100).forEach(_ -> estimatesAt(1_000, 1_000));
        assertEquals(List.of(-1L), estimatesAt(1_000, 1_000));
    }

    @Test
    void anUnevenTopicAndAMoveToABrokerThatIsDownNeedAttention() {
        List<Metadata.Partition> partitions = List.of(
                new Metadata.Partition(0, Optional.of(A), 1, BOTH, BOTH),
                new Metadata.Partition(1, Optional.of(A), 1, List.of(A), List.of(A)));
        clusterStats(
                new Metadata.Topic("t", new UUID(0, 1), 2, Map.of(), partitions, 1),
                List.of(new Reassignment("t", 0, BOTH, List.of(B), List.of())),
                false);

        String attention = String.join("\n", clusterStats.status().attention());
        assertTrue(attention.contains("1 partition being reassigned to a broker that is down: t-0."), attention);
        assertTrue(
                attention.contains("1 partition with a lower replication factor than the rest of the topic: t-1."),
                attention);
    }
}
