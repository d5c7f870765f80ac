package io.gokafka.distribution.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The judge of {@link FleetIT} finds each fault. */
class RunLogTest {
    private final RunLog log = new RunLog();
    private final Task first = produce(FleetQueue.ORDERED, "key", 0);
    private final Task second = produce(FleetQueue.ORDERED, "key", 1);

    @Test
    void aRepeatIsInOrderUntilTheNextJobHasStarted() throws InterruptedException {
        run(first, first, second);
        assertEquals(1, log.repeats().size());
        assertEquals(List.of(), log.disorders());
        run(first);
        assertEquals(1, log.disorders().size());
    }

    @Test
    void aKilledWorkersJobIsUnfinishedAndMayNotBeOvertaken() throws InterruptedException {
        log.killed(first, System.nanoTime());
        run(second);
        assertEquals(List.of(first), log.unfinished());
        assertEquals(1, log.disorders().size());
    }

    @Test
    void runsOfOneKeyMayNotOverlap() throws InterruptedException {
        long start = System.nanoTime();
        run(first);
        log.killed(second, start);
        assertEquals(1, log.disorders().size());
    }

    @Test
    void anUnorderedQueueHasNoOrder() throws InterruptedException {
        run(produce(FleetQueue.UNORDERED, "other", 1), produce(FleetQueue.UNORDERED, "other", 0));
        assertEquals(List.of(), log.disorders());
    }

    private Task produce(FleetQueue queue, String key, int step) {
        Task task = new Task(key, step, Duration.ofMillis(1));
        log.produced(queue, task);
        return task;
    }

    private void run(Task... tasks) throws InterruptedException {
        for (Task task : tasks) {
            log.run(task, "test", 1);
        }
    }
}
