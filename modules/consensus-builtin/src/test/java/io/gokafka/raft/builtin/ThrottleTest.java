package io.gokafka.raft.builtin;

import static io.gokafka.api.consensus.Throttles.UNLIMITED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.Throttles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The limit is 100 KB a second unless a test says otherwise, and most logs have 2 MB. */
class ThrottleTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");
    private static final BrokerId D = new BrokerId("d");
    private static final int RATE = 100_000;

    private final Copies world = new Copies();

    ThrottleTest() {
        limit(RATE, RATE);
    }

    private void limit(long send, long receive) {
        world.throttle(new Throttles(new Throttles.Rates(send, receive), Map.of()));
    }

    private Copies.Group filled(BrokerId... voters) {
        Copies.Group group = world.group("g", voters).write(400, 5_000);
        world.pass(Duration.ofSeconds(1));
        return group;
    }

    private double secondsToFill(BrokerId broker, Copies.Group group) {
        return world.secondsUntil(() -> group.isCompleteOn(broker));
    }

    @Test
    void aNewReplicaIsFilledAtTheLimit() {
        assertEquals(20, secondsToFill(D, filled(A, B, C).openEmpty(D)), 1);
    }

    @Test
    void aLeaderSharesItsLimitAmongItsReceivers() {
        limit(RATE, UNLIMITED);
        Copies.Group group = filled(A).openEmpty(B).openEmpty(C);
        assertEquals(40, secondsToFill(B, group), 2);
        assertEquals(0, secondsToFill(C, group), 1);
    }

    @Test
    void severalLeadersShareTheLimitOfOneReceiver() {
        limit(UNLIMITED, RATE);
        List<Copies.Group> groups = Stream.of(A, B, C).map(this::filled).toList();
        groups.forEach(group -> group.openEmpty(D));
        world.pass(Duration.ofSeconds(30));
        groups.forEach(group -> assertEquals(1_000_000, (double) group.bytesOn(D), 100_000));
        assertEquals(30, world.secondsUntil(() -> groups.stream().allMatch(group -> group.isCompleteOn(D))), 3);
    }

    @Test
    void aSlowReceiverDoesNotHoldTheOthersBack() {
        world.throttle(new Throttles(new Throttles.Rates(RATE, RATE), Map.of(B, new Throttles.Rates(RATE, 1_000))));
        assertEquals(20, secondsToFill(C, filled(A).openEmpty(B).openEmpty(C)), 1.5);
    }

    @Test
    void theLimitHoldsWithBatchesOfFiveSeconds() {
        List<Copies.Group> groups = Stream.of(A, B)
                .map(leader -> world.group("g", leader).write(10, 5 * RATE))
                .toList();
        groups.forEach(group -> group.openEmpty(D));
        assertEquals(100, world.secondsUntil(() -> groups.stream().allMatch(group -> group.isCompleteOn(D))), 15);
    }

    @Test
    void aNewLimitAppliesToACopyThatWaits() {
        limit(1, 1);
        Copies.Group group = filled(A).openEmpty(B);
        world.pass(Duration.ofSeconds(90));
        assertTrue(group.bytesOn(B) < 20_000);
        limit(4 * RATE, 4 * RATE);
        assertEquals(5, secondsToFill(B, group), 0.5);
    }

    @Test
    void aSmallLogDoesNotWaitForManyLargeOnes() {
        IntStream.range(0, 30)
                .forEach(_ -> world.group("large", A).write(40, 5_000).openEmpty(B));
        assertEquals(0, secondsToFill(B, world.group("small", A).write(1, 100).openEmpty(B)), 0.5);
    }

    @Test
    void theRecordsOfAModestProducerCountAgainstTheLimit() {
        Copies.Group group = filled(A).openEmpty(B);
        assertEquals(40, secondsUntilVoter(group, RATE / 2), 4);
    }

    /** The copy gains 100 KB a second: a quarter of the producer's rate. */
    @Test
    void aCopyEndsThoughTheProducerIsFasterThanTheLimit() {
        Copies.Group group = filled(A).openEmpty(B);
        assertEquals(20, secondsUntilVoter(group, 4 * RATE), 3);
    }

    /** Has b made a voter under a producer. No commit may have to wait for b's backlog then. */
    private double secondsUntilVoter(Copies.Group group, int bytesPerSecond) {
        CompletableFuture<Void> change = group.leader().changeVoters(List.of(A, B));
        return world.secondsUntil(() -> {
            if (group.leader().status().voters().contains(B)) {
                assertTrue(group.bytesOn(A) - group.bytesOn(B) < RATE, "b votes with a backlog");
            }
            group.write(1, bytesPerSecond / 20);
            return change.isDone();
        });
    }

    @Test
    void aVoterCatchesUpAfterAnOutageWithoutALimit() {
        Copies.Group group = world.group("g", A, B, C);
        group.disconnect(C);
        group.write(400, 5_000);
        world.pass(Duration.ofSeconds(1));
        group.connect(C);
        assertEquals(0, secondsToFill(C, group), 0.5);
    }

    @Test
    void aLostDiskIsFilledAtTheLimit() {
        assertEquals(20, secondsToFill(C, filled(A, B, C).openEmpty(C)), 1);
    }

    @Test
    void aLostDiskHasNoLimitOnceAnotherVoterIsDown() {
        Copies.Group group = filled(A, B, C).openEmpty(C);
        world.pass(Duration.ofSeconds(5));
        assertFalse(group.isCompleteOn(C));
        group.disconnect(B);
        assertEquals(0, secondsToFill(C, group), 0.5);
    }

    @Test
    void aLostDiskHasNoLimitOnceAnotherVoterTakesNoRecords() {
        Copies.Group group = filled(A, B, C).openEmpty(C);
        group.listenerOf(B).setFull(true);
        assertTrue(secondsToFill(C, group.write(1, 100)) < 3);
    }

    @Test
    void aReplacementThatMinInsyncReplicasWaitsForHasNoLimit() {
        Copies.Group group = filled(A, B, C).openEmpty(D);
        group.listenerOf(A).waitForMoreThanMajority();
        world.pass(Duration.ofSeconds(5));
        assertFalse(group.isCompleteOn(D));
        group.disconnect(C);
        assertEquals(0, secondsToFill(D, group), 0.5);
    }

    @Test
    void theMetadataHasNoLimit() {
        Copies.Group group = world.group(LogId.CLUSTER.value(), A).write(400, 5_000);
        assertEquals(0, secondsToFill(B, group.openEmpty(B)), 0.5);
    }

    @Test
    void aSmallLogDoesNotPassALowLimitInOneMessage() {
        limit(100, 100);
        Copies.Group group = world.group("g", A).write(10, 200);
        world.pass(Duration.ofSeconds(1));
        assertEquals(22, secondsToFill(B, group.openEmpty(B)), 8);
    }
}
