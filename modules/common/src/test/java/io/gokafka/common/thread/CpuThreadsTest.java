package io.gokafka.common.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CpuThreadsTest {
    @Test
    void portsTakeTurnsAndSoDoTheAddressesOfAPort() {
        FairQueue<String> queue = new FairQueue<>();
        for (int i = 0; i < 100; i++) {
            queue.add(List.of("kafka", "a"), "flood");
        }
        queue.add(List.of("kafka", "b"), "admin");
        queue.add(List.of("http", "a"), "probe");
        List<String> order = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            FairQueue.Entry<String> next = queue.takeNext();
            order.add(next.item());
            queue.charge(next.source(), FairQueue.TURN_NANOS / 2);
        }
        assertEquals(List.of("flood", "flood", "probe", "admin", "flood"), order);
    }

    @Test
    void fullQueueDropsTheNewestTaskOfTheFlood() {
        CpuThreads threads = new CpuThreads("tests", 1, 3);
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        CompletableFuture<Boolean> honest = new CompletableFuture<>();
        List<Integer> dropped = new CopyOnWriteArrayList<>();
        threads.execute(
                List.of("flood"),
                () -> {
                    started.complete(true);
                    release.join();
                },
                () -> {});
        started.join();
        for (int number : List.of(1, 2, 3)) {
            threads.execute(List.of("flood"), () -> {}, () -> dropped.add(number));
        }
        assertThrows(RejectedExecutionException.class, () -> threads.execute(List.of("flood"), () -> {}, () -> {}));
        threads.execute(List.of("honest"), () -> honest.complete(true), () -> honest.complete(false));
        release.complete(true);
        assertEquals(true, honest.join());
        assertEquals(List.of(3), dropped);
    }

    @Test
    void taskMayCallItsOwnThreads() {
        CpuThreads threads = new CpuThreads("tests", 1, 1);
        assertEquals("done", threads.call(List.of(), () -> threads.call(List.of(), () -> "done")));
    }

    @Test
    void threadsRestOnlyWhenMoreThanTheirShareAreBusy() {
        assertEquals(0, CpuThreads.restNanos(1000, 1, 1));
        assertEquals(2000, CpuThreads.restNanos(1000, 3, 1));
        assertEquals(500, CpuThreads.restNanos(1000, 6, 4));
    }
}
