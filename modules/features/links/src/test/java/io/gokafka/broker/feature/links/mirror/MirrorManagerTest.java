package io.gokafka.broker.feature.links.mirror;

import static io.gokafka.broker.fake.TestBatches.TIME;
import static io.gokafka.broker.fake.TestBatches.keyed;
import static io.gokafka.broker.fake.TestBatches.plain;
import static io.gokafka.broker.feature.links.mirror.MirrorWorld.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.transaction.HangingTransactions;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.state.CopyHistory;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The copier on one broker, with a source in memory. */
final class MirrorManagerTest {
    private static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact", "delete.retention.ms", "3600000");

    private static RecordBatch inTransaction(long producer, String value) {
        return RecordBatch.at(Batches.transactional(0, producer, value));
    }

    private static RecordBatch marker(long producer, boolean commits) {
        return RecordBatch.at(Batches.marker(0, producer, commits));
    }

    /** A world whose copy has the batches, and has reached the source's end. */
    private static MirrorWorld following(Map<String, String> settings, RecordBatch... batches) {
        MirrorWorld world = new MirrorWorld(1, settings);
        world.append(batches);
        world.run();
        world.awaitEnd();
        return world;
    }

    @Test
    void recordsGapsAndTransactionsKeepTheirOffsets() throws InterruptedException {
        try (MirrorWorld world = new MirrorWorld(1, Map.of())) {
            long far = 5_000_000_000L;
            world.append(plain("deleted"), plain("deleted", "a"));
            world.source.deleteBefore(FIRST, 2);
            world.source.elect(FIRST);
            world.source.skip(FIRST, far - 3);
            world.append(inTransaction(7, "aborted"), marker(7, false), FilteredBatch.none(marker(8, true)));
            world.append(RecordBatch.at(Batches.hole(0, 5, 7)), inTransaction(9, "open"));
            world.run();

            assertTrue(world.awaitEnd().hasOpenTransaction());
            world.await("the start follows", now -> now.startOffset() == 2);
            assertEquals(List.of("2:a", far + ":aborted", (far + 10) + ":open"), world.records());
            PartitionReader reader = world.partition().reader();
            assertEquals(far + 10, reader.lastStableOffset());
            assertEquals(
                    List.of(new AbortedTransaction(7, far)),
                    reader.aborted(far, world.partition().fetch(far, 1000, Isolation.READ_UNCOMMITTED)));
            MirrorComparison compared = world.verify();
            assertEquals(Optional.empty(), compared.difference());
            assertEquals(4, compared.batches());
        }
    }

    @Test
    void theStartIsFollowedWithoutRecords() {
        try (MirrorWorld world = new MirrorWorld(1, Map.of())) {
            world.append(plain("a", "b"));
            world.source.deleteBefore(FIRST, 2);
            world.run();
            world.await("an empty source is followed", now -> now.startOffset() == 2 && now.endOffset() == 2);
            world.append(plain("c", "d"));
            world.awaitEnd();
            world.source.deleteBefore(FIRST, 3);
            world.await("the start follows", now -> now.startOffset() == 3);
            assertEquals(List.of("3:d"), world.records());
        }
    }

    @Test
    void aFailedProposalShiftsNothing() {
        try (MirrorWorld world = following(Map.of(), plain("a"))) {
            world.whileDown(() -> {
                world.append(plain("b"), plain("c"));
                world.broker.group("t", 0).refuseNext(new ConsensusException.Overloaded("full"));
            });
            world.awaitEnd();
            assertEquals(List.of("0:a", "1:b", "2:c"), world.records());
        }
    }

    @Test
    void aSourceThatLostRecordsStopsTheCopyForGood() throws InterruptedException {
        try (MirrorWorld world = following(Map.of(), plain("a"), plain("lost"))) {
            world.whileDown(() -> {
                world.source.loseFrom(FIRST, 1);
                world.append(plain("other"), plain("more"));
            });
            assertEquals(MirrorStop.Kind.SOURCE_LOST_RECORDS, world.awaitStop().kind());
            assertEquals(Optional.empty(), world.progress(0).source());
            assertEquals(List.of("0:a", "1:lost"), world.records());
            assertEquals(
                    Optional.of("the record at offset 1 differs from the source"),
                    world.verify().difference());
        }
    }

    @Test
    void aDeletedTopicIsKeptAndARecreatedOneStopsTheCopy() {
        try (MirrorWorld world = following(Map.of(), plain("a"))) {
            world.source.deleteTopic("t");
            world.await("the error shows", now -> now.lastError().isPresent());
            world.source.createTopic("t", 1, Map.of());
            world.append(plain("x"), plain("y"));
            assertEquals(MirrorStop.Kind.SOURCE_RECREATED, world.awaitStop().kind());
            assertEquals(List.of("0:a"), world.records());
        }
    }

    @Test
    void aGapNeedsAnOperatorAndLeavesNoTransactionOpen() {
        try (MirrorWorld world = following(Map.of(), inTransaction(7, "a"))) {
            world.whileDown(() -> {
                world.append(marker(7, false), plain("gone"), plain("b"));
                world.source.deleteBefore(FIRST, 3);
            });
            MirrorStop stop = world.awaitStop();
            assertEquals(MirrorStop.Kind.GAP, stop.kind());
            assertEquals(OptionalLong.of(3), stop.gapEnd());
            assertEquals(List.of("0:a"), world.records());

            world.setCopy(CopyState.COPYING, 0, Map.of(0, 3L));
            world.await("the copy goes on", now -> now.startOffset() == 3 && now.endOffset() == 4);
            assertEquals(List.of("3:b"), world.records());
            assertEquals(4, world.partition().reader().lastStableOffset());
        }
    }

    @Test
    void aCompactedCopyThatMayMissATombstoneStops() throws InterruptedException {
        try (MirrorWorld world = following(COMPACTED, keyed(TIME, "k=1"))) {
            world.whileDown(() -> {
                world.append(keyed(TIME, "k"), keyed(TIME, "l=2"));
                world.source.compact(FIRST, batch -> batch.baseOffset() < 2);
                world.pass(Duration.ofMinutes(61));
            });
            MirrorStop stop = world.awaitStop();
            assertEquals(MirrorStop.Kind.BEHIND_COMPACTION, stop.kind());
            assertEquals(List.of("0:1"), world.records());

            world.setCopy(CopyState.COPYING, 0, Map.of(0, stop.gapEnd().orElseThrow()));
            world.awaitEnd();
            assertEquals(
                    new MirrorComparison(3, true, 1, keyed(TIME, "l=2").sizeInBytes(), 1, Optional.empty()),
                    world.verify());
        }
    }

    @Test
    void aSourceThatEndsInAGapIsNamedAndNothingIsSkipped() {
        try (MirrorWorld world = following(COMPACTED, keyed(TIME, "k=1"))) {
            world.source.skip(FIRST, 2);
            MirrorProgress stuck = world.await("the gap is named", now -> {
                world.pass(Duration.ofSeconds(1));
                return now.lastError()
                        .filter(why -> why.contains("no records from offset 1 onward"))
                        .isPresent();
            });
            assertEquals(1, stuck.endOffset());

            world.append(keyed(TIME, "l=2"));
            world.await(
                    "the copy goes on",
                    now -> now.endOffset() == 4 && now.lastError().isEmpty());
        }
    }

    @Test
    void aDamagedBatchStopsTheCopyAtItsOffset() {
        try (MirrorWorld world = new MirrorWorld(1, Map.of())) {
            RecordBatch damaged = plain("b");
            damaged.buffer().put(damaged.sizeInBytes() - 2, (byte) 'x');
            world.append(plain("a"), damaged, plain("c"));
            world.run();
            MirrorStop stop = world.awaitStop();
            assertEquals(MirrorStop.Kind.BAD_BATCH, stop.kind());
            assertTrue(stop.message().contains("at offset 1 "), stop.message());
            world.await("the batch before is copied", now -> now.endOffset() == 1);
        }
    }

    @Test
    void aFullDiskAndASilentSourceAreShownAndPass() {
        try (MirrorWorld world = following(Map.of(), plain("a"))) {
            world.freeSpace.fill();
            world.append(plain("b"));
            MirrorProgress full = world.await(
                    "the disk is full",
                    now -> now.lastError().filter(e -> e.contains("disk")).isPresent());
            assertEquals(1, full.endOffset());
            world.source.fail(new SourceException.NoAnswer("silent"));
            world.await("the source is silent", now -> now.lastError().equals(Optional.of("silent")));
            world.freeSpace.empty();
            world.source.heal();
            world.await(
                    "the copy goes on",
                    now -> now.endOffset() == 2 && now.lastError().isEmpty());
        }
    }

    @Test
    void aPartitionThatCannotCommitTakesBoundedMemoryAndHoldsUpNoOther() {
        try (MirrorWorld world = new MirrorWorld(2, Map.of())) {
            world.append(plain("a"));
            world.run();
            world.awaitEnd();
            TopicPartition second = new TopicPartition("t", 1);
            world.whileDown(() -> {
                world.broker.group("t", 0).holdCommits();
                for (int i = 0; i < 200; i++) {
                    world.append(RecordBatch.at(Batches.ofSize(0, 10_000)));
                    world.source.append(second, RecordBatch.at(Batches.ofSize(0, 10_000)));
                }
            });
            Await.until("the other partition is copied", () -> world.progress(1).endOffset() == 200);
            long appended = world.partition().replica().log().bounds().endOffset();
            assertTrue(appended < 35, appended + " batches wait for their commit");
            world.broker.group("t", 0).commitsAtOnce();
            world.broker.group("t", 0).commit();
            world.awaitEnd();
        }
    }

    @Test
    void aLimitSlowsTheCopyUntilItIsLifted() {
        try (MirrorWorld world = new MirrorWorld(1, Map.of())) {
            for (int i = 0; i < 3; i++) {
                world.append(RecordBatch.at(Batches.ofSize(0, 10_000)));
            }
            world.setLink(false, 10);
            MirrorProgress slow = world.await(
                    "the link has waited",
                    now -> now.source()
                                    .filter(seen -> seen.age().toMillis() > 300)
                                    .isPresent()
                            && now.endOffset() > 0);
            assertEquals(1, slow.endOffset());
            world.run();
            world.awaitEnd();
        }
    }

    @Test
    void aPausedCopyWithoutItsSourceIsPromoted() {
        try (MirrorWorld world = following(Map.of(), TestBatches.by(0, 0, "copied"), inTransaction(7, "open"))) {
            world.setLink(true, 0);
            world.source.fail(new SourceException.NoAnswer("gone"));
            world.setCopy(CopyState.SEALING, 0, Map.of());
            MirrorProgress promoted =
                    world.await("it is promoted", now -> now.promotion().isPresent());
            assertEquals(Optional.of(new CopyHistory.Seal(2, 1)), promoted.promotion());
            assertEquals(3, world.broker.produce("t", 0, TestBatches.by(0, 0, "new")));
        }
    }

    @Test
    void aCopiedTransactionIsNotTakenForAHangingOne() throws InterruptedException {
        try (MirrorWorld world = following(Map.of(), inTransaction(7, "open"))) {
            AtomicLong nanos = new AtomicLong();
            AtomicInteger questions = new AtomicInteger();
            HangingTransactions hanging = new HangingTransactions(
                    world.broker.hosted,
                    _ -> {
                        questions.incrementAndGet();
                        return Optional.of(Map.of());
                    },
                    Duration.ZERO,
                    _ -> false,
                    () -> nanos.addAndGet(Duration.ofDays(1).toNanos()));
            for (int look = 0; look < 3; look++) {
                hanging.look();
            }
            assertEquals(0, questions.get());
        }
    }
}
