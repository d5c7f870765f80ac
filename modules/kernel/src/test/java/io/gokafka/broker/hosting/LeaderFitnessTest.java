package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.BrokenLink;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker A leads, and B and C follow. */
class LeaderFitnessTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");

    @ParameterizedTest(name = "A {0}, B {1}, C {2}: {3}")
    @CsvSource({
        "well, well, well,",
        "drained, freezes, well, c",
        "drained, freezes, behind, b",
        "drained, full, stopping,",
        "freezes, drained, behind,",
        "slow, well, well, b",
        "slow, well, slow,",
        "full, drained, well, c",
        "full, freezes, well, c",
        "full, drained, freezes, c",
        "full, full, well,",
        "stopping, full, drained, c",
        "stopping, stopping, full, c",
        "stopping, behind, down, b",
        "stopping, stopping, stopping,"
    })
    void theFittestVoterInSyncTakesOver(String a, String b, String c, @Nullable String expected) {
        Map<BrokerId, String> states = Map.of(A, a, B, b, C, c);
        Function<String, Set<BrokerId>> thoseThatAre = state -> states.keySet().stream()
                .filter(broker -> state.equals(states.get(broker)))
                .collect(Collectors.toSet());
        Map<BrokerId, Suspicion> suspects = new HashMap<>();
        thoseThatAre.apply("freezes").forEach(broker -> suspects.put(broker, Suspicion.FREEZES));
        thoseThatAre.apply("slow").forEach(broker -> suspects.put(broker, Suspicion.SLOW_DISK));
        LeaderFitness fitness = new LeaderFitness(
                c.equals("down") ? Set.of(A, B) : Set.of(A, B, C),
                thoseThatAre.apply("drained"),
                new ClusterHealth(Set.of(), List.of(), suspects),
                thoseThatAre.apply("full")::contains,
                thoseThatAre.apply("stopping")::contains,
                false);

        assertEquals(
                Optional.ofNullable(expected).map(BrokerId::new), successor(fitness, thoseThatAre.apply("behind")));
    }

    @Test
    void onlyTheMetadataLeavesBothEndsOfABrokenLink() {
        assertEquals(Optional.empty(), successor(withBrokenLink(A, B, Set.of(), false), Set.of()));
        assertEquals(Optional.of(C), successor(withBrokenLink(A, B, Set.of(), true), Set.of()));
    }

    @Test
    void metadataStaysOnADrainedBrokerThatAloneReachesAllBrokers() {
        assertEquals(Optional.empty(), successor(withBrokenLink(B, C, Set.of(A), true), Set.of()));
    }

    private static LeaderFitness withBrokenLink(
            BrokerId one, BrokerId suspect, Set<BrokerId> drained, boolean isMetadata) {
        ClusterHealth health = new ClusterHealth(
                Set.of(), List.of(new BrokenLink(one, suspect)), Map.of(suspect, Suspicion.BROKEN_LINK));
        return new LeaderFitness(Set.of(A, B, C), drained, health, _ -> false, _ -> false, isMetadata);
    }

    private static Optional<BrokerId> successor(LeaderFitness fitness, Set<BrokerId> behind) {
        GroupStatus status = new GroupStatus(
                new Role.Leader(1, A, 1),
                List.of(A, B, C),
                1_000,
                1_000,
                Map.of(B, behind.contains(B) ? 1L : 1_000L, C, behind.contains(C) ? 1L : 1_000L));
        return fitness.fitterThan(A, status).stream().min(fitness.bestFirst(status));
    }
}
