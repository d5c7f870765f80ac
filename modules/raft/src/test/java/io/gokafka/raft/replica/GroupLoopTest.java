package io.gokafka.raft.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.common.thread.DeferredWakeUps;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the groups of one round share, and that no group holds the others up. */
class GroupLoopTest {
    private final List<String> done = new ArrayList<>();
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final ManualTimers clock = new ManualTimers();
    private final GroupLoop loop = new GroupLoop(threads::add, clock);

    private PendingSync sync(String name, boolean shares, Runnable meanwhile) {
        return new PendingSync() {
            @Override
            public boolean share() {
                done.add("share " + name);
                return shares;
            }

            @Override
            public boolean awaitShared() {
                if (name.equals("refused")) {
                    return false;
                }
                await();
                return true;
            }

            @Override
            public void await() {
                meanwhile.run();
                done.add("sync " + name);
            }

            @Override
            public void report() {
                loop.execute(() -> done.add("durable " + name));
            }
        };
    }

    private void append(String name, boolean shares) {
        loop.execute(() -> {
            done.add("append " + name);
            loop.send(() -> done.add("send " + name));
            loop.sync(sync(name, shares, () -> {}));
        });
    }

    private int runThreads() {
        int count = 0;
        for (; !threads.isEmpty(); count++) {
            threads.remove().run();
        }
        return count;
    }

    @Test
    void oneThreadTakesAllGroupsThroughEachStepTogether() {
        append("a", true);
        append("b", true);
        assertEquals(1, runThreads());
        assertEquals(
                "append a, append b, send a, send b, share a, share b, sync a, sync b, durable a, durable b",
                String.join(", ", done));
    }

    @Test
    void aSyncThatCannotBeSharedHoldsUpNoOtherGroup() {
        append("a", false);
        append("b", true);
        threads.remove().run();
        assertTrue(done.contains("durable b"));
        assertFalse(done.contains("sync a"));
        runThreads();
        assertTrue(done.contains("durable a"));
    }

    @Test
    void aSyncThatTheStorageRefusesLateHoldsUpNoOtherGroup() {
        append("refused", true);
        append("b", true);
        threads.remove().run();
        assertTrue(done.contains("durable b"));
        assertFalse(done.contains("sync refused"));
        runThreads();
        assertTrue(done.contains("durable refused"));
    }

    @Test
    void aRoundThatWaitsForAProcessorKeepsItsWork() {
        loop.execute(() -> {});
        runThreads();
        append("a", true);
        clock.pass(Duration.ofSeconds(1));
        assertEquals(1, runThreads());
        assertEquals("durable a", done.getLast());
    }

    @Test
    void theNextRoundRunsDuringASync() {
        loop.sync(sync("a", true, () -> {
            loop.execute(() -> done.add("next"));
            runThreads();
        }));
        runThreads();
        assertEquals(List.of("next", "sync a", "durable a"), done);
    }

    @Test
    void aMailboxThatWaitsHoldsUpTheOthersForOneRoundAtMost() {
        append("a", true);
        loop.execute(() -> {
            clock.pass(GroupLoop.MAX_ROUND.minusNanos(1));
            loop.execute(() -> {});
            assertEquals(0, runThreads());
            clock.pass(Duration.ofNanos(1));
            loop.execute(() -> {});
            runThreads();
            assertTrue(done.containsAll(List.of("send a", "durable a", "send b", "durable b")), done.toString());
            loop.send(() -> done.add("late"));
        });
        append("b", true);
        runThreads();
        assertEquals("late", done.getLast());
    }

    @Test
    void aRoundThatWaitsForAFullSocketIsEndedWithoutNewWork() {
        append("a", true);
        loop.send(() -> assertTrue(DeferredWakeUps.PACKETS.defer(() -> {
            clock.pass(GroupLoop.WATCH_PERIOD.multipliedBy(2));
            runThreads();
            done.add("written");
        })));
        runThreads();
        assertEquals(List.of("append a", "send a", "sync a", "durable a", "written"), done);
    }

    @Test
    void aDeferredRoundBeginsWhenItsCallerHasBroughtAllWork() {
        whileDeferring(() -> {
            append("a", true);
            append("b", true);
            assertEquals(0, runThreads());
        });
        assertEquals(1, runThreads());
        assertEquals("durable b", done.getLast());
    }

    @Test
    void aDeferredRoundBeginsAlthoughItsCallerBlocks() {
        whileDeferring(() -> {
            append("a", true);
            clock.pass(GroupLoop.WATCH_PERIOD);
            runThreads();
            assertEquals("durable a", done.getLast());
        });
    }

    @Test
    void anotherThreadsTaskBeginsTheDeferredRoundOfItsMailbox() {
        Mailbox mailbox = new Mailbox(loop, () -> {}, _ -> done.add("fault"));
        whileDeferring(() -> {
            mailbox.post(() -> done.add("proposal"));
            CompletableFuture.runAsync(
                            () -> mailbox.post(() -> done.add("acknowledgement")), Thread::startVirtualThread)
                    .join();
            runThreads();
            assertEquals(List.of("proposal", "acknowledgement"), done);
        });
    }

    private static void whileDeferring(Runnable work) {
        DeferredWakeUps.ROUNDS.begin();
        try {
            work.run();
        } finally {
            DeferredWakeUps.ROUNDS.end();
        }
    }

    @Test
    void tasksThatKeepComingDoNotKeepMessagesBack() {
        loop.send(() -> done.add("sent"));
        repeat(1_000);
        runThreads();
        assertEquals(1 + GroupLoop.LATE_TASKS, done.indexOf("sent"));
        assertEquals(1_001, done.size());
    }

    private void repeat(int times) {
        if (times > 0) {
            loop.execute(() -> {
                done.add("task");
                repeat(times - 1);
            });
        }
    }

    @Test
    void aTaskThatFailsDoesNotEndTheRound() {
        loop.execute(() -> {
            throw new IllegalStateException("a defect");
        });
        append("a", true);
        runThreads();
        assertEquals("durable a", done.getLast());
    }
}
