package io.gokafka.broker.partition.read;

import static io.gokafka.api.request.Isolation.READ_COMMITTED;
import static io.gokafka.api.request.Isolation.READ_UNCOMMITTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.partition.FetchWait;
import io.gokafka.broker.partition.write.PartitionWorld;
import io.gokafka.broker.topic.LoweredDelay;
import io.gokafka.storage.file.FileStorageProvider;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.storage.Batches;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Over a log in files, with a clock in the hands of the test. */
final class DeliveryDelayTest {
    private static final Duration DELAY = Duration.ofMinutes(10);
    private static final Duration MILLI = Duration.ofMillis(1);
    private static final String LARGE = "x".repeat(600_000);

    @TempDir
    private Path folder;

    private PartitionWorld world;

    @BeforeEach
    void open() {
        world = new PartitionWorld(
                true,
                () -> new FileStorageProvider()
                        .open(new StorageContext(folder, Settings.defaults(), Clock.systemUTC())));
        delay(DELAY, Map.of());
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void delay(Duration delay, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "delivery.delay.ms", Long.toString(delay.toMillis()),
                "message.timestamp.type", "LogAppendTime",
                "segment.bytes", "1048576",
                "max.message.bytes", "1048576"));
        world.configure(settings);
    }

    private PartitionReader reader() {
        return world.partition().reader();
    }

    private void produce(String value) {
        world.produced(TestBatches.plain(value));
    }

    private List<String> visible(Isolation isolation) {
        try (LogSlice slice = reader().read(reader().logStartOffset(), 1 << 20, isolation)) {
            return Batches.in(slice).stream()
                    .flatMap(batch -> batch.records().stream())
                    .map(record -> String.valueOf(record.valueText()))
                    .toList();
        }
    }

    private long end() {
        return reader().end(READ_UNCOMMITTED);
    }

    @Test
    void aRecordIsReadWhenItIsDueAndNotAMillisecondEarlier() {
        produce("a");
        world.advance(MILLI);
        produce("b");
        world.advance(DELAY.minusMillis(2));
        assertEquals(List.of(), visible(READ_UNCOMMITTED));
        assertEquals(List.of(), visible(READ_COMMITTED));
        assertEquals(MILLI.toNanos(), reader().nanosUntilDue());
        world.advance(MILLI);
        assertEquals(List.of("a"), visible(READ_UNCOMMITTED));
        assertEquals(List.of("a"), visible(READ_COMMITTED));
        world.advance(MILLI);
        assertEquals(List.of("a", "b"), visible(READ_COMMITTED));
        assertEquals(Long.MAX_VALUE, reader().nanosUntilDue());
    }

    @Test
    void offsetsAreFoundAmongDueRecordsAndTheHighWatermarkCountsAll() {
        produce("a");
        long first = world.now();
        world.advance(DELAY);
        produce("b");
        assertEquals(1, reader().offset(new ListOffsets.Query.Latest()).offset());
        assertEquals(
                first, reader().offset(new ListOffsets.Query.MaxTimestamp()).timestamp());
        assertEquals(
                -1, reader().offset(new ListOffsets.Query.AtTime(first + 1)).timestamp());
        assertEquals(2, reader().highWatermark());
        try (StoredBatches all = reader().find(0, 1 << 20, Isolation.READ_DELAYED)) {
            try (StoredBatches due = reader().find(0, 1 << 20, READ_UNCOMMITTED)) {
                assertEquals(2 * due.size(), all.size());
            }
        }
    }

    @Test
    void aRestartKeepsWhatIsDueAndWhatIsNot() {
        produce("a");
        world.advance(DELAY);
        produce("b");
        world.restart();
        Await.until("the commit", () -> reader().highWatermark() == 2);
        assertEquals(List.of("a"), visible(READ_UNCOMMITTED));
    }

    @Test
    void aChangeOfTheDelayHoldsForRecordsInTheLog() {
        produce("a");
        world.advance(DELAY);
        produce("b");
        assertEquals(1, end());
        delay(DELAY.multipliedBy(3), Map.of());
        world.advance(DELAY);
        assertEquals(1, end(), "a stays due, and b waits longer");
        delay(DELAY, Map.of());
        assertEquals(2, end());
        produce("c");
        delay(Duration.ZERO, Map.of());
        assertEquals(3, end());
    }

    @Test
    void aClockThatGoesBackHidesNothingAndCostsAtMostOneDelay() {
        produce("a");
        world.advance(DELAY);
        produce("b");
        assertEquals(1, end());
        world.advance(Duration.ofDays(-30));
        assertEquals(1, end());
        world.advance(DELAY.minus(MILLI));
        produce("c");
        assertEquals(1, end());
        world.advance(MILLI);
        assertEquals(2, end(), "b has waited, and c has not");
        world.advance(DELAY);
        assertEquals(3, end());
    }

    @Test
    void retentionCountsFromTheTimeAtWhichARecordIsDue() {
        delay(DELAY, Map.of("retention.ms", "1000"));
        produce("a");
        world.advance(DELAY.plusSeconds(1));
        world.partition().maintain();
        produce("b"); // committed after whatever retention has proposed
        assertEquals(0, reader().logStartOffset());
        world.advance(DELAY.plusSeconds(2));
        world.partition().maintain();
        Await.until("retention", () -> reader().logStartOffset() == 2);
    }

    @Test
    void retentionBySizeSparesRecordsThatAreNotDue() {
        delay(DELAY, Map.of("retention.bytes", "0"));
        produce(LARGE);
        world.advance(DELAY);
        produce(LARGE);
        produce(LARGE);
        world.partition().maintain();
        Await.until("retention", () -> reader().logStartOffset() > 0);
        assertEquals(1, reader().logStartOffset());
    }

    @Test
    void aRecordThatIsNotDueReplacesNoDueRecord() {
        delay(DELAY, Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0"));
        world.produced(TestBatches.keyed(TestBatches.TIME, "k=old" + LARGE));
        world.advance(DELAY);
        world.produced(TestBatches.keyed(TestBatches.TIME, "k=new" + LARGE));
        world.produced(TestBatches.keyed(TestBatches.TIME, "other=" + LARGE));
        Await.until("a round of compaction", () -> {
            world.partition().maintain();
            world.partition().compact(1 << 20, () -> false);
            return world.partition().replica().log().compactedIndex() > 0;
        });
        assertEquals(1, world.stored(0).recordCount());
        assertEquals(0, world.stored(0).baseOffset());
    }

    @Test
    void deletingRecordsThatAreNotDueMovesTheEndToTheStart() {
        produce("a");
        assertEquals(0, end());
        Await.result(world.partition().deleteRecords(1, PartitionWorld.LONG));
        produce("b");
        assertEquals(1, end());
        assertEquals(List.of(), visible(READ_UNCOMMITTED));
    }

    @Test
    void aWaitingFetchWakesWhenARecordIsDue() {
        delay(Duration.ofMillis(20), Map.of());
        produce("a");
        CompletableFuture<Boolean> timedOut = waitingFetch();
        world.advance(Duration.ofMillis(20));
        assertFalse(Await.result(timedOut));
    }

    /** Starts a fetch at offset 0, and returns when the fetch sleeps. The result tells whether the fetch's time ran out. */
    private CompletableFuture<Boolean> waitingFetch() {
        CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
        Thread fetch = Thread.ofVirtual().start(() -> {
            try (FetchWait<Integer> wait = new FetchWait<>()) {
                wait.watch(0, world.partition(), 0, READ_UNCOMMITTED);
                timedOut.complete(!wait.await(1, System.nanoTime() + PartitionWorld.LONG.toNanos()));
            } catch (InterruptedException | RuntimeException e) {
                timedOut.completeExceptionally(e);
            }
        });
        Await.until("the fetch sleeps", () -> fetch.getState() == Thread.State.WAITING);
        assertFalse(timedOut.isDone());
        return timedOut;
    }

    @Test
    void aDelayNeedsTheAppendTimeAndTheFeatureLevel() {
        Map<String, String> alone = Map.of("delivery.delay.ms", "1s");
        RequestException refused = assertThrows(RequestException.class, () -> world.configure(alone));
        assertTrue(refused.failure().message().contains("message.timestamp.type=LogAppendTime"));
    }

    @Test
    void recordsThatAreHeldBackPushNoDueRecordOut() {
        delay(DELAY, Map.of("retention.bytes", "1000000"));
        produce(LARGE);
        world.advance(DELAY);
        produce(LARGE);
        produce(LARGE);
        world.partition().maintain();
        assertEquals(0, world.partition().deletableBelow());
        world.advance(DELAY);
        world.partition().maintain();
        assertEquals(1, world.partition().deletableBelow());
    }

    @Test
    void retentionByAgeCountsFromTheMomentAtWhichTheDelayWasRemoved() {
        produce("a");
        world.advance(DELAY.dividedBy(2));
        removeDelay(Map.of("retention.ms", "1000"));
        world.advance(Duration.ofSeconds(1));
        world.partition().maintain();
        assertEquals(0, world.partition().deletableBelow());
        world.advance(MILLI);
        world.partition().maintain();
        assertEquals(1, world.partition().deletableBelow());
    }

    @Test
    void recordsThatAreReleasedAtOnceDoNotPushEachOtherOut() {
        produce(LARGE);
        produce(LARGE);
        produce(LARGE);
        removeDelay(Map.of("retention.bytes", "1000000"));
        world.partition().maintain();
        assertEquals(0, world.partition().deletableBelow());
        world.advance(DELAY);
        world.partition().maintain();
        assertEquals(1, world.partition().deletableBelow());
    }

    private void removeDelay(Map<String, String> more) {
        delay(Duration.ZERO, more);
        world.partition().reconfigure(world.partition().config().with(new LoweredDelay(DELAY.toMillis(), world.now())));
    }
}
