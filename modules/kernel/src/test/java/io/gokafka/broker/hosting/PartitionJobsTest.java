package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.broker.hosting.PartitionJobs.Urgency;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.tck.consensus.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order in which partitions are worked on, and who hears of the end. */
final class PartitionJobsTest {
    private static final UUID TOPIC = new UUID(1, 2);

    private final AtomicInteger ended = new AtomicInteger();
    private final List<Integer> done = new CopyOnWriteArrayList<>();
    private final CountDownLatch gate = new CountDownLatch(1);
    private final PartitionJobs jobs = new PartitionJobs(areAwaited -> 1, ended::incrementAndGet);

    @BeforeEach
    void begin() {
        jobs.begin();
    }

    @AfterEach
    void close() {
        gate.countDown();
        jobs.close();
    }

    private static PartitionKey key(int partition) {
        return new PartitionKey(TOPIC, partition);
    }

    private static LogId log(int partition) {
        return new LogId("t-" + partition);
    }

    private void add(int partition, boolean first) {
        add(partition, first ? Urgency.AWAITED : Urgency.NORMAL);
    }

    private void add(int partition, Urgency urgency) {
        jobs.add(key(partition), log(partition), urgency, () -> done.add(partition), failure -> {});
    }

    private void holdUp() {
        CountDownLatch begun = new CountDownLatch(1);
        jobs.add(
                key(99),
                log(99),
                Urgency.NORMAL,
                () -> {
                    begun.countDown();
                    awaitGate();
                },
                failure -> {});
        Await.until("the first job runs", () -> begun.getCount() == 0);
    }

    private void awaitGate() {
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void whatSomebodyWaitsForIsDoneBeforeTheRest() {
        holdUp();
        add(0, false);
        add(1, false);
        add(2, false);
        add(3, true);
        jobs.prefer(key(2));
        gate.countDown();
        Await.until("all are done", () -> done.size() == 4);
        assertEquals(List.of(3, 2, 0, 1), done);
    }

    @Test
    void removalsYieldToLaterCreationsUnlessSomebodyWaitsForThem() {
        holdUp();
        add(0, Urgency.BACKGROUND);
        add(1, Urgency.BACKGROUND);
        add(2, Urgency.NORMAL);
        jobs.prefer(key(1));
        gate.countDown();
        Await.until("all are done", () -> done.size() == 3);
        assertEquals(List.of(1, 2, 0), done);
    }

    @Test
    void aPartitionIsBusyUntilItsEndIsSettled() {
        List<Optional<RuntimeException>> heard = new ArrayList<>();
        RuntimeException why = new IllegalStateException("it fails");
        jobs.add(
                key(0),
                log(0),
                Urgency.NORMAL,
                () -> {
                    throw why;
                },
                heard::add);
        Await.until("it has ended", () -> ended.get() == 1);
        assertTrue(jobs.isBusy(key(0)));
        assertTrue(jobs.isInUse(log(0)));
        jobs.settle();
        assertFalse(jobs.isBusy(key(0)));
        assertSame(why, heard.getFirst().orElseThrow());
    }

    @Test
    void closingEndsWhatIsBeingDoneAndForgetsTheRest() {
        holdUp();
        add(0, false);
        jobs.close(); // interrupts the one at the gate
        add(1, false);
        assertEquals(List.of(), done);
    }

    /** The jobs never block, and are more than there are carriers. The other thread is started from outside, as a socket's is woken. */
    @Test
    void jobsThatNeverBlockLetOtherVirtualThreadsRun() throws InterruptedException {
        int count = 20_000;
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger begunBeforeTheOther = new AtomicInteger(-1);
        Runnable job = () -> {
            begun.incrementAndGet();
            long end = System.nanoTime() + 1_000_000;
            while (begunBeforeTheOther.get() < 0 && end - System.nanoTime() > 0) {
                Thread.onSpinWait();
            }
        };
        try (PartitionJobs busy = new PartitionJobs(_ -> PartitionJobs.max(false), () -> {})) {
            busy.begin();
            for (int partition = 0; partition < count; partition++) {
                busy.add(key(partition), log(partition), Urgency.NORMAL, job, _ -> {});
            }
            Await.until("the jobs are under way", () -> begun.get() > 100);
            Thread.startVirtualThread(() -> begunBeforeTheOther.set(begun.get()))
                    .join();
        }
        assertTrue(begunBeforeTheOther.get() < count, "the other thread ran only after all jobs");
    }
}
