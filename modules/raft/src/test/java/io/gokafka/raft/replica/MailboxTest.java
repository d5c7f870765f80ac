package io.gokafka.raft.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MailboxTest {
    private final List<String> done = new ArrayList<>();
    private final Queue<Runnable> threads = new ArrayDeque<>();

    private Mailbox mailbox(Executor executor, Runnable afterBatch) {
        return new Mailbox(executor, afterBatch, fault -> done.add("fault: " + fault.getMessage()));
    }

    @Test
    void tasksThatHaveQueuedUpAreOneBatch() {
        Mailbox mailbox = mailbox(threads::add, () -> done.add("end"));
        mailbox.post(() -> done.add("first"));
        mailbox.post(() -> done.add("second"));
        threads.remove().run();
        assertEquals(List.of("first", "second", "end"), done);
        assertTrue(threads.isEmpty());
    }

    @Test
    void nothingIsLostBetweenThreadsAndTwoTasksNeverRunAtOnce() throws InterruptedException {
        Mailbox mailbox = mailbox(Thread::startVirtualThread, () -> {});
        int posts = 50_000;
        CountDownLatch all = new CountDownLatch(2 * posts);
        AtomicInteger inside = new AtomicInteger();
        for (int i = 0; i < 2; i++) {
            Thread.ofPlatform().start(() -> {
                for (int n = 0; n < posts; n++) {
                    mailbox.post(() -> {
                        assertEquals(1, inside.incrementAndGet());
                        inside.decrementAndGet();
                        all.countDown();
                    });
                }
            });
        }
        assertTrue(all.await(30, TimeUnit.SECONDS));
        assertEquals(List.of(), done);
    }

    @Test
    void aStoppedMailboxDropsLaterTasks() {
        Mailbox mailbox = mailbox(threads::add, () -> done.add("end"));
        mailbox.post(mailbox::stop);
        mailbox.post(() -> done.add("run"), () -> done.add("dropped"));
        threads.remove().run();
        assertEquals(List.of("dropped"), done);
    }
}
