package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.BrokenLink;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeaderFitnessTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");

    @Test
    void drainedLeaderPrefersAWellVoterToASuspect() {
        LeaderFitness fitness = new LeaderFitness(Set.of(A), Map.of(B, Suspicion.FREEZES), Set.of());
        assertEquals(Optional.of(C), successorOfA(fitness, 1_000));
        assertEquals(Optional.of(B), successorOfA(fitness, 1));
    }

    @Test
    void suspectHandsNothingToADrainedVoter() {
        assertEquals(
                Optional.empty(),
                successorOfA(new LeaderFitness(Set.of(B), Map.of(A, Suspicion.FREEZES), Set.of()), 1));
    }

    @Test
    void slowLeaderStaysUnlessTheQuickVotersAreAMajority() {
        assertEquals(
                Optional.of(B),
                successorOfA(new LeaderFitness(Set.of(), Map.of(A, Suspicion.SLOW_DISK), Set.of()), 1_000));
        assertEquals(
                Optional.empty(),
                successorOfA(
                        new LeaderFitness(Set.of(), Map.of(A, Suspicion.SLOW_DISK, C, Suspicion.SLOW_DISK), Set.of()),
                        1_000));
    }

    @Test
    void onlyTheMetadataLeavesBothEndsOfABrokenLink() {
        ClusterHealth health =
                new ClusterHealth(Set.of(B), List.of(new BrokenLink(A, B)), Map.of(B, Suspicion.BROKEN_LINK));
        assertEquals(Optional.empty(), successorOfA(LeaderFitness.ofPartitions(Set.of(), health), 1_000));
        assertEquals(Optional.of(C), successorOfA(LeaderFitness.ofMetadata(Set.of(), health), 1_000));
    }

    @Test
    void metadataStaysOnADrainedBrokerThatAloneReachesAllBrokers() {
        ClusterHealth health =
                new ClusterHealth(Set.of(), List.of(new BrokenLink(B, C)), Map.of(C, Suspicion.BROKEN_LINK));
        assertEquals(Optional.empty(), successorOfA(LeaderFitness.ofMetadata(Set.of(A), health), 1_000));
    }

    private static Optional<BrokerId> successorOfA(LeaderFitness fitness, long matchOfC) {
        GroupStatus status = new GroupStatus(
                new Role.Leader(1, A, 1), List.of(A, B, C), 1_000, 1_000, Map.of(B, 1_000L, C, matchOfC));
        return fitness.successor(status, A, _ -> true);
    }
}
