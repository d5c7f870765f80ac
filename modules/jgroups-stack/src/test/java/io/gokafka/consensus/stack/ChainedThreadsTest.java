package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class ChainedThreadsTest {
    private final Queue<Runnable> scheduler = new ArrayDeque<>();
    private final ChainedThreads threads = new ChainedThreads(scheduler::add);
    private final List<String> ran = new ArrayList<>();

    @Test
    void anotherThreadWaitsBehindOneTaskOnly() {
        List.of("a", "b", "c").forEach(name -> threads.execute(() -> ran.add(name)));
        scheduler.add(() -> ran.add("other"));
        runAll();
        threads.execute(() -> ran.add("late"));
        runAll();
        assertEquals(List.of("a", "other", "b", "c", "late"), ran);
    }

    @Test
    void aTaskThatHasNotEndedDelaysNoOtherTask() {
        threads.execute(() -> {
            runAll();
            ran.add("slow");
        });
        threads.execute(() -> ran.add("quick"));
        runAll();
        assertEquals(List.of("quick", "slow"), ran);
    }

    private void runAll() {
        while (!scheduler.isEmpty()) {
            scheduler.remove().run();
        }
    }
}
