package io.gokafka.broker.feature.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.CancelSchedule;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schedule.index.IndexBudget;
import io.gokafka.broker.feature.schedule.index.PendingRecord;
import io.gokafka.broker.feature.schedule.index.PendingRecords;
import io.gokafka.broker.feature.schedule.index.ScheduleLog;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.partition.Partition;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.tck.consensus.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a schedule topic delivers, and when. */
final class ScheduleDeliveryTest extends ScheduleFixture {
    private static final String PAUSED = "schedule.paused=true";

    @Test
    void aRecordArrivesNotBeforeItsTimeAndWithoutItsSchedulingHeaders() {
        createBoth();
        assertDelivered();
        long due = System.currentTimeMillis() + 700;
        send(at(
                Long.toString(due),
                "reminder-17",
                "remind",
                Header.of("deliver-key", "order-17"),
                Header.of("trace", "t")));

        Await.until("the delivery", () -> appended().size() == 2);
        Record record = appended().getLast();
        assertTrue(record.timestamp() >= due, "early by " + (due - record.timestamp()));
        assertEquals("order-17", record.keyText());
        assertEquals(List.of(Header.of("trace", "t")), record.headers());
    }

    @Test
    void theLatestRecordOfEachKeyCountsAndRecordsArriveByTime() {
        createBoth(PAUSED);
        send(at(PAST, "postponed", "old"), at(future, "advanced", "old"), at(PAST, "cancelled", "old"));
        send(
                at(future, "postponed", "new"),
                at(PAST, "advanced", "second"),
                tombstone("cancelled"),
                at("2019-01-01T00:00Z", "earliest", "first"));
        assertEquals(List.of("earliest", "advanced", "postponed"), waitingKeys());

        resume();
        assertDelivered("first", "second");
        assertEquals(List.of("postponed"), waitingKeys());
    }

    @Test
    void aChangeJustBeforeTheDeliverysTombstonesWins() {
        createBoth();
        before(request -> isDeliveryTo(later, request), _ -> send(tombstone("cancelled"), at(future, "moved", "new")));
        send(at(PAST, "cancelled", "cancelled"), at(PAST, "moved", "old"), at(PAST, "kept", "kept"));

        assertDelivered("kept");
        assertEquals(List.of("moved"), waitingKeys());
    }

    @Test
    void aKeyThatIsScheduledAgainDuringItsDeliveryWaitsAgain() {
        createBoth();
        before(request -> isDeliveryTo(target, request), _ -> send(at(future, "key", "second")));
        send(at(PAST, "key", "first"));

        assertDelivered("first");
        Await.until("the new schedule", () -> waitingKeys().equals(List.of("key")));
    }

    @Test
    void anOpenTransactionHoldsOnlyItsOwnKeysBack() {
        createBoth(PAUSED);
        send(at(PAST, "a", "cancelled"), at(PAST, "b", "kept"), at(PAST, "c", "free"));
        Consumer<Boolean> first = sendInTransaction(tombstone("a"));
        Consumer<Boolean> second = sendInTransaction(tombstone("b"));
        resume();

        Await.until("the free record", () -> values().contains("free"));
        assertEquals(List.of("free"), values());
        Await.until("the other records wait", () -> list().problem().contains("blocked by an open transaction"));
        first.accept(true);
        second.accept(false);
        assertDelivered("free", "kept");
    }

    @Test
    void anAbortedScheduleNeverFires() {
        createBoth();
        sendInTransaction(at(PAST, "a", "aborted")).accept(false);
        sendInTransaction(at(PAST, "b", "committed")).accept(true);

        assertDelivered("committed");
    }

    @Test
    void aCommitWithoutAnAnswerRepeatsNothing() {
        createBoth(PAUSED);
        send(at(PAST, "a", "once"));
        Consumer<Boolean> hidesTheCommit = sendInTransaction(tombstone("other"));
        before(EndTransaction.class::isInstance, commit -> {
            ask(commit);
            throw new RequestException(ErrorCode.INTERNAL, "the answer is lost");
        });
        resume();

        Await.until("the record is in doubt", () -> list().problem().contains("blocked by an open transaction"));
        hidesTheCommit.accept(true);
        assertDelivered("once");
    }

    @Test
    void aConsumerOfUncommittedRecordsGetsAnAbortedDeliveryOnlyOnce() {
        createBoth(PAUSED);
        send(at(PAST, "a", "once"));
        List<String> whileOpen = new CopyOnWriteArrayList<>();
        before(request -> isDeliveryTo(target, request), delivery -> {
            ask(delivery);
            whileOpen.addAll(consumed(Isolation.READ_UNCOMMITTED));
            throw new RequestException(ErrorCode.INTERNAL, "the broker crashes before the commit");
        });
        resume();

        Await.until("the second attempt", () -> values().size() == 2);
        assertDelivered("once", "once");
        Await.until("the commit", () -> consumed(Isolation.READ_UNCOMMITTED).contains("last"));
        assertEquals(List.of(), whileOpen);
        assertEquals(List.of("once", "last"), consumed(Isolation.READ_UNCOMMITTED));
        assertEquals(List.of("once", "once", "last"), consumed(Isolation.READ_DELAYED), "a link copies every byte");
    }

    private List<String> consumed(Isolation isolation) {
        List<Fetch.Partition> all = List.of(new Fetch.Partition(target, 0, 0, 1 << 20));
        try (Fetch.Result result = ask(new Fetch(all, 0, 1 << 20, Duration.ZERO, false, isolation))) {
            List<String> values = new ArrayList<>();
            ByteBuffer bytes = result.partitions().getFirst().records().toBuffer();
            while (bytes.hasRemaining()) {
                RecordBatch batch = RecordBatch.at(bytes);
                bytes.position(bytes.position() + batch.sizeInBytes());
                if (!batch.isControl()) {
                    batch.records().forEach(record -> values.add(String.valueOf(record.valueText())));
                }
            }
            return values;
        }
    }

    @Test
    void aRecordThatTheTargetRefusesHoldsUpNoOther() {
        createBoth(PAUSED);
        String large = "x".repeat(2000);
        send(at(PAST, "large", large), at(PAST, "odd", "odd"), at(PAST, "small", "small"));
        ask(setting(target, "max.message.bytes", "1000"));
        interceptor = request -> {
            if (isDeliveryTo(target, request)
                    && ((Produce) request)
                            .batch().records().stream().anyMatch(record -> Objects.equals(record.keyText(), "odd"))) {
                throw new RequestException(ErrorCode.INVALID_RECORD, "only the target's leader knows why");
            }
        };
        resume();

        assertDelivered("small");
        assertTrue(list().problem().contains("the target rejected 2"), list()::problem);
        interceptor = _ -> {};
        ask(setting(target, "max.message.bytes", "10000"));
        Await.until("the refused records", () -> values().containsAll(List.of(large, "odd")));
    }

    @Test
    void recordsWaitForAMissingTargetAndSaySo() {
        ask(creation(1));
        send(at(PAST, "a", "waited"));

        assertTrue(list().problem().contains("gokafka topics create " + target));
        assertTrue(list().lateness().toDays() > 365);
        assertTrue(broker.page("/metrics").contains("gokafka_schedules_blocked{topic=\"" + later + "\"} 1"));
        assertTrue(broker.context().warnings().get().toString().contains("gokafka schedules list"));
        createTarget();
        assertDelivered("waited");
        Await.until("the problem has ended", () -> list().problem().isEmpty());
    }

    @Test
    void aCancellationTellsWhatItHasDone() {
        createBoth(PAUSED);
        send(at(future, "waiting", "v"), at(PAST, "overdue", "v"), at(PAST, "racing", "racing"));
        assertEquals(CancelSchedule.Outcome.CANCELLED, cancel("waiting"));
        assertEquals(CancelSchedule.Outcome.NOT_WAITING, cancel("waiting"));
        assertEquals(CancelSchedule.Outcome.CANCELLED, cancel("overdue"));

        CompletableFuture<CancelSchedule.Outcome> late = new CompletableFuture<>();
        before(request -> isDeliveryTo(target, request), _ -> late.complete(cancel("racing")));
        resume();
        assertEquals(CancelSchedule.Outcome.UNCERTAIN, Await.result(late));
        assertDelivered("racing");
    }

    @Test
    void aDeletedTopicEndsItsScheduler() {
        createBoth();
        send(at(future, "k", "v"));
        Await.until("the scheduler runs", () -> broker.page("/metrics").contains("gokafka_schedules_waiting{"));

        ask(new DeleteTopic(later));

        Await.until("the scheduler has ended", () -> !broker.page("/metrics").contains("gokafka_schedules_waiting{"));
    }

    private CancelSchedule.Outcome cancel(String key) {
        return ask(new CancelSchedule(later, 0, bytes(key))).outcome();
    }

    @Test
    void anIndexThatHasMissedARemovedTombstoneIsReadAgain() throws InterruptedException {
        createBoth("delete.retention.ms=0", "max.compaction.lag.ms=1", "min.cleanable.dirty.ratio=0");
        send(at(future, "cancelled", "v"), at(future, "kept", "v"));
        try (PendingRecords lagging = secondIndex(MAX_WAITING)) {
            assertEquals(2, lagging.update().waiting());
            long offset = ask(produce(0, tombstone("cancelled"))).baseOffset();
            Partition log = partition(later);
            Await.until("compaction removes the tombstone", () -> {
                send(tombstone("filler"));
                log.maintain();
                var _ = log.compact(1 << 20, () -> false);
                return !log.replica().log().entryAtOffset(offset).orElseThrow().hasRecords();
            });

            assertEquals(1, lagging.update().waiting());
        }
    }

    @Test
    void aLeaderWithLittleMemoryFindsEachRecordOnceAndInOrder() throws InterruptedException {
        createBoth(PAUSED);
        long start = Instant.parse(PAST).toEpochMilli();
        List<Long> times = LongStream.range(start, start + MAX_WAITING).boxed().toList();
        List<Long> shuffled = new ArrayList<>(times);
        Collections.shuffle(shuffled, new Random(1));
        shuffled.stream()
                .map(time -> at(time.toString(), time.toString(), "v"))
                .gather(Gatherers.windowFixed(100))
                .forEach(some -> send(some.toArray(Record[]::new)));

        List<Long> found = new ArrayList<>();
        try (PendingRecords small = secondIndex(100)) {
            while (small.update().waiting() > 0) {
                assertTrue(small.summary().waiting() - small.summary().dropped() <= 300);
                List<Long> due = small.due(Long.MAX_VALUE, 150).stream()
                        .map(PendingRecord::due)
                        .toList();
                found.addAll(due);
                send(due.stream().map(time -> tombstone(time.toString())).toArray(Record[]::new));
            }
        }
        assertEquals(times, found);
    }

    /** An index beside the scheduler's, which reads only when the test asks. */
    private PendingRecords secondIndex(int limit) {
        return new PendingRecords(
                new ScheduleLog(partition(later), MemoryAccount.HEAP.pooled("test", 1 << 20)),
                new IndexBudget(limit, FairShare.NONE));
    }
}
