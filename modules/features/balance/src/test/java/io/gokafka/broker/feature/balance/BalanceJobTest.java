package io.gokafka.broker.feature.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import java.time.Duration;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The balancer on the real metadata, second by second. */
final class BalanceJobTest {
    private static final int DELAY = 30;
    private static final int REPAIR_AFTER = 120;
    private static final int MAX_MOVES = 2;
    private static final int LONG = 3 * REPAIR_AFTER;

    private final FakeCluster cluster = new FakeCluster();
    private long now = 1234;
    private boolean movesComplete = true;
    private final BalanceJob job = new BalanceJob(
            cluster,
            new BalanceSettings(Duration.ofSeconds(DELAY), MAX_MOVES, Duration.ofSeconds(REPAIR_AFTER)),
            () -> now);

    @Test
    void aNewBrokerIsFilledAfterTheDelayAFewPartitionsAtATime() throws InterruptedException {
        clusterOf(3);
        join(4);
        movesComplete = false;

        run(DELAY - 1);
        assertEquals(0, replicasOn(4));
        assertTrue(job.describe().activity().matches("next check in \\d+ (s|min) \\(balance-delay\\)"));

        run(LONG);
        assertEquals(MAX_MOVES, replicasOn(4));
        assertEquals(9, job.describe().left().moves());
        assertEquals(9 * FakeCluster.BYTES, job.describe().left().bytes());

        movesComplete = true;
        run(2);
        assertTrue(job.describe().left().secondsLeft().isPresent());
        run(20);
        assertEven();
        assertTrue(job.describe().isAtRest());
        assertStill(LONG);
    }

    @Test
    void aChangeEndsTheRestBeforeTheNextPass() throws InterruptedException {
        clusterOf(3);
        assertTrue(job.describe().isAtRest());

        join(4);

        assertFalse(job.describe().isAtRest());
    }

    @Test
    void anUpgradedClusterMovesNothingUntilItIsAskedTo() throws InterruptedException {
        // The log of a cluster that predates feature levels registers its brokers before it raises the level.
        IntStream.rangeClosed(1, 3).forEach(number -> {
            cluster.metadata.append(List.of(Records.broker(id(number).toString(), number)));
            cluster.alive.add(id(number));
        });
        createTopic();
        cluster.metadata.append(List.of(new ClusterRecord.LevelRaised(FeatureLevel.NEWEST)));
        cluster.metadata.restart();
        join(4);
        join(5);
        cluster.alive.remove(id(1));

        assertStill(LONG);
        assertEquals(Mode.NOT_STARTED, job.describe().mode());
        assertTrue(attention().contains("Automatic rebalancing and repair are available"), attention());
        assertTrue(job.describe().isRepairBlocked());
        DescribeBalance.Result plan = job.dryRun();
        assertEquals(12, plan.left().moves());
        assertEquals(18 * FakeCluster.BYTES, plan.left().bytes());
        assertStill(1);

        alter(false);
        run(LONG);
        assertEquals(0, replicasOn(1));
        assertEven();
    }

    @Test
    void aPauseStartsNoFurtherMoveAndOutlivesASnapshot() throws InterruptedException {
        clusterOf(3);
        join(4);
        run(DELAY + 1);

        alter(true);
        cluster.metadata.restart();
        run(LONG);
        assertEquals(MAX_MOVES, replicasOn(4));

        alter(false);
        run(20);
        assertEven();
    }

    @Test
    void whatAnOperatorHasPlacedStaysUntilItIsHandedBack() throws InterruptedException {
        IntStream.rangeClosed(1, 4).forEach(this::join);
        List<List<BrokerId>> assigned = Collections.nCopies(12, ids(1, 2, 3));
        cluster.metadata.create(new CreateTopic("t", 0, 0, Map.of(), false, assigned), cluster.alive);
        cluster.metadata.restart();
        assertStill(LONG);
        assertEquals(12, job.describe().pinned());

        cluster.change(image -> BalanceDecisions.pin(image, new PinPartitions("t", List.of(), true)));
        cluster.metadata.reassign(new ReassignPartition("t", 11, Optional.of(ids(2, 1, 3))));
        run(LONG);

        assertEven();
        assertEquals(ids(2, 1, 3), topic().replicas(11));
    }

    @Test
    void aMoveThatAnOperatorCancelsDoesNotBeginAgain() throws InterruptedException {
        clusterOf(3);
        join(4);
        movesComplete = false;
        run(DELAY + 1);
        int partition = IntStream.range(0, 12)
                .filter(p -> topic().placements().get(p).isMoving())
                .findFirst()
                .orElseThrow();

        cluster.metadata.reassign(new ReassignPartition("t", partition, Optional.empty()));
        movesComplete = true;
        run(LONG);

        assertFalse(topic().replicas(partition).contains(id(4)));
        assertEven();
    }

    @Test
    void balanceWaitsForReplicasThatAreBehindAndForBrokersThatDoNotAnswer() throws InterruptedException {
        clusterOf(3);
        join(4);
        cluster.behind.add(id(2));
        assertStill(LONG);
        assertTrue(job.describe().activity().endsWith("to catch up"));

        cluster.behind.clear();
        cluster.silent.add(id(2));
        assertStill(LONG);

        cluster.silent.clear();
        run(30);
        assertEven();
    }

    @Test
    void aDeadBrokerIsRepairedAfterTheSetTimeAndRefilledWhenItReturns() throws InterruptedException {
        clusterOf(5);
        cluster.alive.remove(id(5));

        assertStill(REPAIR_AFTER);
        run(20);
        assertEquals(0, replicasOn(5));
        assertEquals(ids(5), job.describe().lost());
        run(DELAY);
        assertEven();
        assertTrue(topic().placements().stream().allMatch(placement -> placement.factor() == 3));

        cluster.alive.add(id(5));
        run(DELAY + 20);
        assertEquals(List.of(), job.describe().lost());
        assertEven();
    }

    @Test
    void aMoveToABrokerThatDiesGetsAnotherTarget() throws InterruptedException {
        clusterOf(3);
        join(4);
        run(DELAY + 1);
        cluster.alive.remove(id(4));

        run(LONG);

        assertEquals(0, replicasOn(4));
        assertTrue(topic().placements().stream().noneMatch(Placement::isMoving));
    }

    @Test
    void onlyTimeThatThisLeaderHasWatchedCounts() throws InterruptedException {
        clusterOf(5);
        cluster.alive.remove(id(5));
        run(REPAIR_AFTER - 10);

        cluster.role = ClusterAccess.Role.FOLLOWER;
        run(1);
        cluster.role = ClusterAccess.Role.LEADER;
        assertStill(20);
        cluster.role = ClusterAccess.Role.UNDECIDED;
        assertStill(LONG);
        cluster.role = ClusterAccess.Role.LEADER;
        now += Duration.ofHours(1).toNanos();
        assertStill(REPAIR_AFTER - 30);

        run(30);
        assertEquals(0, replicasOn(5));
    }

    @Test
    void repairNeedsEachBrokersWordThatTheBrokerIsDown() throws InterruptedException {
        clusterOf(5);
        cluster.alive.remove(id(5));
        cluster.reachedByOthers.add(id(5));
        assertStill(LONG);

        cluster.reachedByOthers.clear();
        cluster.silent.add(id(2));
        assertStill(LONG);
        assertTrue(attention().contains("broker b2 did not answer"), attention());

        cluster.silent.clear();
        run(30);
        assertEquals(0, replicasOn(5));
    }

    @Test
    void aLostBrokerThatOthersReachAgainIsNotRepairedFurther() throws InterruptedException {
        clusterOf(5);
        cluster.alive.remove(id(5));
        cluster.metadata.append(List.of(new ClusterRecord.LossSet(id(5), true)));
        cluster.reachedByOthers.add(id(5));

        assertStill(LONG);
    }

    @Test
    void noRepairStartsWhileManyBrokersAreDown() throws InterruptedException {
        clusterOf(7);
        cluster.alive.removeAll(ids(6, 7));
        assertStill(LONG);
        assertTrue(attention().contains("2 of 7 brokers are down at once"), attention());

        cluster.alive.add(id(6));
        run(20);
        assertEquals(0, replicasOn(7));
        assertFalse(job.describe().isRepairBlocked());
    }

    @Test
    void noRepairStartsWhileAWholeRackIsDown() throws InterruptedException {
        for (int number = 1; number <= 8; number++) {
            join(number);
            cluster.metadata.append(List.of(new ClusterRecord.RackSet(id(number), Optional.of("r" + number % 4))));
        }
        createTopic();
        cluster.alive.removeAll(ids(1, 5));
        assertStill(LONG);
        assertTrue(attention().contains("all brokers in rack r1 are down"), attention());

        cluster.alive.add(id(5));
        run(20);
        assertEquals(0, replicasOn(1));
    }

    @Test
    void balanceNoticesWithinAMinuteThatDisksHaveRoomAgain() throws InterruptedException {
        clusterOf(3);
        cluster.free = 0;
        join(4);
        assertStill(DELAY + 5);

        cluster.free = FakeCluster.DISK;
        run(70);

        assertEven();
    }

    @Test
    void repairWaitsForDiskSpace() throws InterruptedException {
        clusterOf(4);
        cluster.alive.remove(id(4));
        cluster.free = FakeCluster.DISK / 20;
        assertStill(LONG);
        assertTrue(attention().contains("9 partitions on broker b4 cannot be re-replicated"), attention());

        cluster.free = FakeCluster.DISK;
        run(30);
        assertEquals(0, replicasOn(4));
    }

    @Test
    void aDrainedBrokerIsSparedUntilTheSetTimeAfterTheDrain() throws InterruptedException {
        clusterOf(5);
        cluster.change(image -> BalanceDecisions.drain(image, new DrainBroker(id(5), false)));
        cluster.metadata.restart();
        cluster.alive.remove(id(5));
        assertStill(LONG);
        assertTrue(attention().contains("gokafka brokers drain b5 --cancel"), attention());

        cluster.change(image -> BalanceDecisions.drain(image, new DrainBroker(id(5), true)));
        assertStill(REPAIR_AFTER);
        run(20);
        assertEquals(0, replicasOn(5));
    }

    @Test
    void removalsLeaveTheRestEvenWithoutADelay() throws InterruptedException {
        clusterOf(5);
        for (int number = 5; number > 3; number--) {
            cluster.metadata.remove(id(number), cluster.alive);
            cluster.alive.remove(id(number));
            run(5);
            assertEven();
        }
    }

    @Test
    void aPartitionWithTooFewReplicasKeepsItsReplicationFactor() throws InterruptedException {
        join(1);
        cluster.metadata.create(new CreateTopic("t", 12, 0, Map.of(), false), cluster.alive);
        join(2);

        assertStill(LONG);
    }

    @Test
    void oneDryRunWorksAtATime() throws InterruptedException {
        clusterOf(3);
        cluster.whilePlanning = () -> {
            cluster.whilePlanning = () -> {};
            assertRefused(ErrorCode.OVERLOADED, job::dryRun);
        };

        assertEquals(DescribeBalance.Work.NONE, job.dryRun().left());
        assertEquals(DescribeBalance.Work.NONE, job.dryRun().left());
    }

    @Test
    void anOperatorsChangeDuringThePlanningWins() throws InterruptedException {
        clusterOf(3);
        join(4);
        cluster.whilePlanning =
                () -> cluster.change(image -> BalanceDecisions.pin(image, new PinPartitions("t", List.of(), false)));

        assertStill(LONG);
    }

    @Test
    void unknownNamesAreRefused() throws InterruptedException {
        clusterOf(3);
        ClusterImage image = cluster.image();

        assertRefused(ErrorCode.UNKNOWN_BROKER, () -> BalanceDecisions.drain(image, new DrainBroker(id(9), false)));
        assertRefused(
                ErrorCode.UNKNOWN_TOPIC, () -> BalanceDecisions.pin(image, new PinPartitions("u", List.of(), false)));
        assertRefused(
                ErrorCode.UNKNOWN_PARTITION,
                () -> BalanceDecisions.pin(image, new PinPartitions("t", List.of(12), false)));
    }

    private static BrokerId id(int number) {
        return new BrokerId("b" + number);
    }

    private static List<BrokerId> ids(int... numbers) {
        return IntStream.of(numbers).mapToObj(BalanceJobTest::id).toList();
    }

    /** A new cluster at rest, with a topic of 12 partitions. */
    private void clusterOf(int brokers) throws InterruptedException {
        IntStream.rangeClosed(1, brokers).forEach(this::join);
        createTopic();
        run(DELAY + 10);
        assertEven();
    }

    private void join(int number) {
        cluster.metadata.join(id(number), FeatureLevel.NEWEST);
        cluster.alive.add(id(number));
    }

    private void createTopic() {
        cluster.metadata.create(new CreateTopic("t", 12, 3, Map.of(), false), cluster.alive);
        cluster.elect();
    }

    private void alter(boolean pause) {
        cluster.change(image -> BalanceDecisions.alter(image, new AlterBalance(pause)));
    }

    private void run(int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            if (movesComplete) {
                cluster.metadata.completeMoves(cluster.alive);
            }
            now += Duration.ofSeconds(1).toNanos();
            job.pass();
        }
    }

    private ClusterImage.Topic topic() {
        return cluster.image().topic("t").orElseThrow();
    }

    private long count(Predicate<List<BrokerId>> replicas) {
        return topic().replicas().stream().filter(replicas).count();
    }

    private long replicasOn(int number) {
        return count(replicas -> replicas.contains(id(number)));
    }

    private String attention() {
        return String.join("\n", job.describe().attention());
    }

    private void assertStill(int seconds) throws InterruptedException {
        List<Placement> before = topic().placements();
        for (int i = 0; i < seconds; i++) {
            run(1);
            assertEquals(before, topic().placements(), "in second " + i);
        }
    }

    private void assertEven() {
        IntSummaryStatistics replicas = new IntSummaryStatistics();
        IntSummaryStatistics leaders = new IntSummaryStatistics();
        for (BrokerId broker : cluster.alive) {
            replicas.accept((int) count(each -> each.contains(broker)));
            leaders.accept((int) count(each -> each.getFirst().equals(broker)));
        }
        assertNotEquals(0, replicas.getMin());
        assertTrue(replicas.getMax() - replicas.getMin() <= 1, "replicas: " + topic().replicas());
        assertTrue(leaders.getMax() - leaders.getMin() <= 1, "leaders: " + topic().replicas());
    }

    private static void assertRefused(ErrorCode code, Executable request) {
        assertEquals(code, assertThrows(RequestException.class, request).code());
    }
}
