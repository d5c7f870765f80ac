package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.transport.FetchWatch;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which partitions a fetch session has to read. */
final class WatchedPartitionsTest {
    private static final Duration LONG = Duration.ofSeconds(50);
    private static final int MUCH = 1 << 20;

    private final BrokerWorld world = new BrokerWorld();
    private final FetchWatch watch = world.watch();

    @BeforeEach
    void watchThreePartitions() throws InterruptedException {
        world.createTopic("t", 3);
        assertEquals(List.of(0, 1, 2), changed(1, Duration.ZERO, from(0, 0), from(1, 0), from(2, 0)));
        Await.until(
                "the new partitions rest",
                () -> Await.result(waiting(1, Duration.ZERO)).isEmpty());
    }

    @AfterEach
    void allSlicesAreClosed() {
        watch.close();
        assertEquals(0, world.slices.openSlices());
        world.close();
    }

    private static Fetch.Partition from(int partition, long offset) {
        return new Fetch.Partition("t", partition, offset, MUCH);
    }

    private List<Integer> changed(int minBytes, Duration wait, Fetch.Partition... changes) throws InterruptedException {
        return watch.await(new Fetch(List.of(changes), minBytes, MUCH, wait, false)).stream()
                .map(TopicPartition::partition)
                .sorted()
                .toList();
    }

    /** Returns when the wait sleeps or has ended. */
    private CompletableFuture<List<Integer>> waiting(int minBytes, Duration wait, Fetch.Partition... changes) {
        CompletableFuture<List<Integer>> changed = new CompletableFuture<>();
        Thread thread = Thread.startVirtualThread(() -> {
            try {
                changed.complete(changed(minBytes, wait, changes));
            } catch (InterruptedException | RuntimeException e) {
                changed.completeExceptionally(e);
            }
        });
        Await.until("the wait sleeps", () -> changed.isDone() || thread.getState() == Thread.State.WAITING);
        return changed;
    }

    @Test
    void onlyThePartitionWithANewRecordIsRead() {
        CompletableFuture<List<Integer>> changed = waiting(1, LONG);
        assertFalse(changed.isDone());
        world.produce("t", 1, TestBatches.plain("a"));
        assertEquals(List.of(1), Await.result(changed));
    }

    @Test
    void anAbandonedWaitEndsWithoutInterruptingItsThread() {
        CompletableFuture<Boolean> abandoned = new CompletableFuture<>();
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
        Thread thread = Thread.startVirtualThread(() -> {
            assertThrows(
                    InterruptedException.class,
                    () -> watch.await(new Fetch(List.of(), 1, MUCH, LONG, false), abandoned));
            isInterrupted.complete(Thread.interrupted());
        });
        Await.until("the wait sleeps", () -> thread.getState() == Thread.State.WAITING);
        abandoned.complete(true);
        assertFalse(Await.result(isInterrupted));
    }

    @Test
    void aRecordBetweenTwoRequestsIsOfferedUntilTheReaderHasPassedIt() throws InterruptedException {
        world.produce("t", 2, TestBatches.plain("a"));
        assertEquals(List.of(2), changed(1, LONG));
        assertEquals(List.of(2), changed(1, LONG));
        var _ = changed(1, Duration.ZERO, from(2, 1));
        assertEquals(List.of(), changed(1, Duration.ZERO));
        assertEquals(List.of(2), changed(1, LONG, from(2, 0)), "the reader has gone back");
    }

    @Test
    void theBytesOfAllPartitionsCountTogether() {
        world.produce("t", 0, TestBatches.plain("a"));
        CompletableFuture<List<Integer>> changed =
                waiting(2 * TestBatches.plain("a").sizeInBytes(), LONG);
        assertFalse(changed.isDone());
        world.produce("t", 2, TestBatches.plain("b"));
        assertEquals(List.of(0, 2), Await.result(changed));
    }

    @Test
    void aLostLeadershipEndsTheWait() {
        CompletableFuture<List<Integer>> changed = waiting(MUCH, LONG);
        world.group("t", 0).follow(Optional.empty());
        assertEquals(List.of(0), Await.result(changed));
    }

    @Test
    void anOffsetBeyondTheEndIsNotWaitedFor() {
        assertEquals(List.of(1), waiting(1, LONG, from(1, 7)).getNow(List.of()));
    }

    @Test
    void aForgottenPartitionIsNotRead() throws InterruptedException {
        world.produce("t", 1, TestBatches.plain("a"));
        watch.forget(new TopicPartition("t", 1));
        world.produce("t", 1, TestBatches.plain("b"));
        assertEquals(List.of(), changed(1, Duration.ZERO));
    }
}
