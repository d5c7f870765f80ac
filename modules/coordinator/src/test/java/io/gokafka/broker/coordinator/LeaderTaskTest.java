package io.gokafka.broker.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.fake.MemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LeaderTaskTest {
    private final LedPartition led = new LedPartition(new MemoryDisk());
    private final List<CompletableFuture<Void>> runs = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final LeaderTask task = new LeaderTask(led.counters.context.operations(), this::work, failures::add);

    private CompletableFuture<Void> work() {
        runs.add(new CompletableFuture<>());
        return runs.getLast();
    }

    @AfterEach
    void close() {
        led.close();
    }

    @Test
    void runsDoNotPileUp() {
        CompletableFuture<Void> first = task.run();
        assertTrue(task.run().isDone());
        assertEquals(1, runs.size());
        assertFalse(first.isDone());

        runs.getFirst().complete(null);
        assertTrue(first.isDone());
        assertFalse(task.run().isDone());
    }

    @Test
    void aLeaderThatIsStillReplayingRunsNothing() {
        led.raft.holdCommits();
        led.raft.lead();
        led.awaitStateThread();
        var _ = task.run();
        assertEquals(List.of(), runs);
    }

    @Test
    void aFailedRunIsReportedAndRepeated() {
        RuntimeException failure = new IllegalStateException("failed");
        CompletableFuture<Void> first = task.run();
        runs.getFirst().completeExceptionally(failure);

        first.join();
        assertEquals(List.of(failure), failures);
        assertFalse(task.run().isDone());
    }

    @Test
    void workThatThrowsDoesNotStopLaterRuns() {
        LeaderTask throwing = new LeaderTask(
                led.counters.context.operations(),
                () -> {
                    throw new IllegalStateException("failed");
                },
                failures::add);
        throwing.run().join();
        throwing.run().join();
        assertEquals(2, failures.size());
    }

    @Test
    void theEndOfAnAbandonedRunIsNotTakenForTheEndOfTheNext() {
        var _ = task.run();
        task.abandon();
        var _ = task.run();
        assertEquals(2, runs.size());

        runs.getFirst().complete(null);
        var _ = task.run();
        assertEquals(2, runs.size());
    }
}
