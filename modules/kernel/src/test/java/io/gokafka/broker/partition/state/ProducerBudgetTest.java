package io.gokafka.broker.partition.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.fake.TwoTeams;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.partition.replica.Background;
import io.gokafka.broker.partition.write.RefusedBatches;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The partitions of a broker that has room for 800 producers. */
final class ProducerBudgetTest {
    private static final long NOW = TestBatches.TIME;
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final TableBudget tables = new TableBudget(8, 800, TwoTeams.share().elastic());
    private final ProducerBudget budget = tables.producers();

    /** A log in which each producer has one batch. */
    private static ReplicaStore logOf(int producers, IntToLongFunction timestamp) {
        ReplicaStore store = new MemoryDisk().open().open(new LogId("log"), LogConfig.DEFAULT);
        for (int i = 0; i < producers; i++) {
            RecordBatch batch = TestBatches.keyedBy(i, 0, timestamp.applyAsLong(i), "k=v");
            batch.assign(0, 1);
            store.log().append(i + 1, List.of(batch.buffer()));
        }
        return store;
    }

    private StateTracker replay(ReplicaStore store) {
        return replay("shop.events", store);
    }

    private StateTracker replay(String topic, ReplicaStore store) {
        SnapshotSaver saver = new SnapshotSaver(
                (index, image) -> {
                    store.snapshots().store(new Snapshot(index, 1, index, List.of(), image));
                    return true;
                },
                () -> {},
                Background.threads());
        return new StateTracker(
                store.log(),
                store.snapshots(),
                InstantSource.fixed(Instant.ofEpochMilli(NOW)),
                saver,
                tables.share(topic));
    }

    @Test
    void expiredProducersStayForgottenAfterACrash() {
        ReplicaStore store = logOf(200, _ -> NOW);
        StateTracker running = replay(store);
        running.onCommit(200, 200);
        running.forgetSilent(NOW + 2 * DAY, Duration.ofDays(1));
        Await.until("a snapshot is stored", () -> store.snapshots().load().isPresent());
        assertEquals(0, replay(store).producers().size());
    }

    @Test
    void thePartitionsShareTheRoomForExpiredProducers() {
        StateTracker tracker = replay(logOf(200, _ -> NOW));
        var _ = replay(logOf(1, _ -> NOW));
        tracker.forgetSilent(NOW + 2 * DAY, Duration.ofDays(1));

        assertEquals(
                LongStream.range(100, 200).boxed().toList(),
                LongStream.range(0, 200)
                        .filter(id -> tracker.producers().continuesExpired(TestBatches.by(id, 1, "next")))
                        .boxed()
                        .toList());
    }

    @Test
    void replaysStayWithinTheBudgetAndKeepSmallTablesAndTheLatestProducers() {
        StateTracker small = replay(logOf(20, _ -> NOW));
        List<StateTracker> large = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            large.add(replay(logOf(700, _ -> NOW)));
            assertTrue(budget.limit().usedRatio() <= 1.25);
        }
        assertEquals(20, small.producers().size());
        large.forEach(each -> assertTrue(each.producers().get(699).isPresent()));
        large.forEach(StateTracker::release);
        small.release();
        assertEquals(0, budget.limit().usedRatio());
    }

    @Test
    void theProducersOfAnOldLogLeaveRoomForNewProducers() {
        StateTracker tracker = replay(logOf(900, i -> i < 600 ? NOW - DAY / 24 : NOW));
        assertEquals(300, tracker.producers().size());
    }

    @Test
    void oldTimestampsCostNoProducerOfAReplicaThatHasCaughtUp() {
        ProducerTable table = new ProducerTable(new TransactionTable());
        budget.add(table, "shop.events");
        for (int i = 0; i < 900; i++) {
            table.onAppend(TestBatches.keyedBy(i, 0, i < 600 ? NOW - DAY : NOW, "k=v"), NOW);
            budget.enforce(table, () -> true);
        }
        assertEquals(900, table.size());
    }

    @Test
    void aFullPartitionMakesNewProducersWaitInsteadOfForgettingRecentOnes() {
        ProducerBudget large = new ProducerBudget(48_000, FairShare.NONE);
        ProducerTable table = new ProducerTable(new TransactionTable());
        large.add(table, "shop.events");
        for (int i = 0; i < 12_000; i++) {
            RecordBatch first = TestBatches.by(i, 0, "once");
            assertTrue(large.admits(first, table, "shop.events"));
            table.onAppend(first, NOW);
        }
        RecordBatch newcomer = TestBatches.by(12_000, 0, "new");
        assertFalse(large.admits(newcomer, table, "shop.events"));
        assertTrue(table.has(0));

        table.forgetSurplus(NOW + ProducerBudget.SHORT_EXPIRATION.toMillis() + 1);
        assertTrue(large.admits(newcomer, table, "shop.events"));
    }

    @Test
    void aTimeFromTheFutureKeepsNoProducerFromExpiring() {
        StateTracker tracker = replay(logOf(3, i -> i == 0 ? NOW + 365 * DAY : NOW));
        tracker.forgetSilent(NOW, Duration.ofDays(1));
        assertEquals(3, tracker.producers().size());
        tracker.forgetSilent(NOW + 2 * DAY, Duration.ofDays(1));
        assertEquals(0, tracker.producers().size());
    }

    @Test
    void oldTimestampsCostNoProducerWhileThereIsRoom() {
        assertEquals(
                500,
                replay(logOf(500, i -> i < 400 ? NOW - 3 * DAY : NOW))
                        .producers()
                        .size());
    }

    @Test
    void establishedProducersAndQuietPartitionsGetTheReserve() {
        StateTracker flooded = replay(logOf(800, _ -> NOW));
        assertFalse(flooded.hasRoomFor(TestBatches.by(5_000, 0, "new")));
        assertTrue(flooded.hasRoomFor(TestBatches.by(5_000, 17, "forgotten")));
        assertTrue(replay(logOf(1, _ -> NOW)).hasRoomFor(TestBatches.by(5_000, 0, "new")));
    }

    @Test
    void aFloodOfShortLivedProducersDoesNotPushOutAnIdleOne() {
        ProducerTable table = new ProducerTable(new TransactionTable());
        table.onAppend(TestBatches.by(0, 0, "a"), NOW);
        table.onAppend(TestBatches.by(0, 1, "b"), NOW);
        for (int i = 1; i < 2 * ProducerTable.USUAL_PRODUCERS; i++) {
            table.onAppend(TestBatches.by(i, 0, "once"), NOW);
        }
        assertEquals(2 * ProducerTable.USUAL_PRODUCERS, table.size(), "all of them may still retry");
        table.forgetSurplus(NOW + ProducerBudget.SHORT_EXPIRATION.toMillis() + 1);
        assertEquals(ProducerTable.USUAL_PRODUCERS, table.size());
        assertTrue(table.get(0).isPresent());
    }

    @Test
    void refusedProducersAreBoundedAndExpire() {
        RefusedBatches refused = new RefusedBatches(budget);
        for (int i = 0; i < 1_000; i++) {
            refused.refused(TestBatches.by(i, 1, "a"), 1, NOW);
        }
        assertTrue(refused.history(TestBatches.by(700, 1, "a")).isEmpty());
        assertTrue(refused.history(TestBatches.by(999, 1, "a")).isPresent());
        refused.expire(NOW + DAY);
        assertTrue(refused.history(TestBatches.by(999, 1, "a")).isEmpty());
    }

    @Test
    void aTeamWithManySmallTablesCostsAnotherTeamNoProducer() {
        StateTracker bank = replay("bank.payments", logOf(150, _ -> NOW));
        for (int i = 0; i < 60; i++) {
            var _ = replay(logOf(30, _ -> NOW));
        }
        assertTrue(budget.limit().usedRatio() > 1);
        assertEquals(150, bank.producers().size());
        assertTrue(bank.hasRoomFor(TestBatches.by(5_000, 0, "new")));
    }
}
