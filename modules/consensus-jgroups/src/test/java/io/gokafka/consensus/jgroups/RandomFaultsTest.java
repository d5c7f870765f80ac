package io.gokafka.consensus.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Vote;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Proposes entries while messages get lost, brokers restart or lose their disk, and leaders and voters change. The seed chooses the faults; the
 * threads' timing differs from run to run. {@code -Dgokafka.seeds=N} runs more seeds.
 */
@Tag("long")
class RandomFaultsTest {
    private static final int STEPS = 300;

    @Test
    void noAcknowledgedEntryIsLost() {
        for (int seed = 1; seed <= Integer.getInteger("gokafka.seeds", 3); seed++) {
            try (LossyGroup group = new LossyGroup(seed)) {
                run(group, new Random(seed), "seed " + seed);
            }
        }
    }

    private static void run(LossyGroup group, Random random, String seed) {
        Map<String, Proposal.Entry> acknowledged = new ConcurrentHashMap<>();
        awaitAgreement(group, seed);
        group.begun = true;
        for (int step = 0; step < STEPS; step++) {
            for (LossyGroup.Node node : group.nodes()) {
                for (int i = 0; i < 3; i++) {
                    String value = step + "-" + node.id + "-" + i;
                    ignore(node.replica
                            .propose(RecordBatch.at(Batches.of(0, value)))
                            .committed()
                            .thenAccept(entry -> acknowledged.put(value, entry)));
                }
            }
            inject(group, random, step);
            Await.result(after(group, random.nextInt(150)));
        }
        group.lossy = false;
        group.cutOff(Set.of());
        LossyGroup.Node leader = awaitAgreement(group, seed);

        assertTrue(
                acknowledged.size() > STEPS / 10, seed + ": only " + acknowledged.size() + " entries were committed");
        checkLogs(group, leader, acknowledged, seed);
        checkLives(group, seed);
    }

    private static CompletableFuture<Boolean> after(LossyGroup group, long millis) {
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        group.after(Duration.ofMillis(millis), () -> due.complete(false));
        return due;
    }

    private static void inject(LossyGroup group, Random random, int step) {
        List<BrokerId> some = new ArrayList<>(LossyGroup.BROKERS);
        Collections.shuffle(some, random);
        List<BrokerId> voters = some.subList(0, 3 + random.nextInt(3));
        switch (step == STEPS / 2 ? -1 : random.nextInt(30)) {
            case -1 -> group.restart(some.getFirst(), false);
            case 0, 1 -> group.restart(some.getFirst(), true);
            case 2, 3 -> group.cutOff(Set.copyOf(some.subList(0, 1 + random.nextInt(2))));
            case 4, 5, 6, 7, 8 -> group.cutOff(Set.of());
            case 9, 10 -> group.nodes().forEach(node -> ignore(node.replica.changeVoters(voters)));
            case 11, 12 -> group.nodes().forEach(node -> ignore(node.replica.transferLeadership(some.getFirst())));
            case 13 -> shorten(group.node(some.getFirst()));
            default -> {}
        }
    }

    private static void ignore(CompletableFuture<?> mayFail) {
        var _ = mayFail.exceptionally(_ -> null);
    }

    /** Drops only the log's first entries, so that most acknowledged entries can be checked. */
    private static void shorten(LossyGroup.Node node) {
        long commit = node.replica.status().commitIndex();
        try {
            node.replica.snapshot(commit, new byte[0]);
            node.replica.dropPrefix(commit / 10);
        } catch (ConsensusException.Refused e) {
            // a leader's snapshot is ahead
        }
    }

    /** Waits for a leader whose whole log is committed on all brokers. */
    private static LossyGroup.Node awaitAgreement(LossyGroup group, String seed) {
        try {
            return Await.value(
                    "all replicas agree",
                    () -> group.nodes().stream()
                            .filter(node -> node.replica.status().isLeader())
                            .filter(leader -> group.nodes().stream()
                                    .allMatch(node -> node.replica.status().commitIndex()
                                                    == leader.store
                                                            .log()
                                                            .bounds()
                                                            .lastIndex()
                                            && !node.store.votes().load().equals(Vote.NONE)))
                            .findFirst());
        } catch (AssertionError e) {
            List<String> states = group.nodes().stream()
                    .map(node -> "\n" + node.id + ": " + node.replica.status()
                            + node.store.log().bounds() + node.store.votes().load() + node.listener.failures())
                    .toList();
            throw new AssertionError(seed + ": " + states, e);
        }
    }

    private static void checkLogs(
            LossyGroup group, LossyGroup.Node leader, Map<String, Proposal.Entry> acknowledged, String seed) {
        acknowledged.forEach((value, entry) -> {
            assertTrue(entry.index() <= leader.replica.status().commitIndex(), seed + ": " + value + " is lost");
            for (LossyGroup.Node node : group.nodes()) {
                PartitionLog log = node.store.log();
                if (entry.index() >= log.bounds().firstIndex()) {
                    RecordBatch batch = Batches.in(log.readEntries(entry.index(), entry.index(), 1))
                            .getFirst();
                    assertEquals(value, batch.records().getFirst().valueText(), seed + " on " + node.id);
                    assertEquals(entry.baseOffset(), batch.baseOffset(), seed + " on " + node.id);
                }
            }
        });
    }

    private static void checkLives(LossyGroup group, String seed) {
        Set<Long> ledTerms = new HashSet<>();
        for (LossyGroup.Node life : group.lives) {
            assertEquals(List.of(), life.listener.failures(), seed);
            assertEquals(List.of(), life.listener.violations(), seed);
            for (Role role : life.listener.roles()) {
                assertTrue(!(role instanceof Role.Leader) || ledTerms.add(role.term()), seed + ": led twice: " + role);
            }
        }
    }
}
