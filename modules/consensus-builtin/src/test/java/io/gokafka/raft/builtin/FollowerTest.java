package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.InvariantBroken;
import io.gokafka.tck.storage.Batches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a follower makes of a leader's messages. */
class FollowerTest {
    private static final long UNKNOWN_TERMS = 1 << 16;

    private static final List<BrokerId> VOTERS = List.of(ME, B, C);

    private static ByteBuffer entry(long term, long offset) {
        ByteBuffer batch = Batches.of(term, "at " + offset);
        RecordBatch.at(batch).assign(offset, term);
        return batch;
    }

    private static RaftMessage.AppendEntries append(
            long term, long seq, long prevIndex, long prevTerm, int count, long commit) {
        return new RaftMessage.AppendEntries(term, seq, prevIndex, prevTerm, count, commit, true);
    }

    @Test
    void anEmptyAppendDoesNotCommitADivergingTail() {
        Bench bench = Bench.voter().log(1, 1, 1).open().peers(B, C).run();
        bench.arrives(B, append(3, 1, 3, 2, 0, 3)).run();
        assertEquals(0, bench.replica().status().commitIndex());
        assertEquals(0, bench.take(RaftMessage.AppendNack.class).getFirst().tryAt());
        assertEquals(List.of(), bench.take(RaftMessage.AppendAck.class));
    }

    @Test
    void theCommitIndexDoesNotPassWhatWasComparedWithTheLeadersLog() {
        Bench bench = Bench.voter().log(1, 1, 1, 1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 2, 1, 0, 100)).run();
        assertEquals(2, bench.replica().status().commitIndex());
        assertEquals(2, bench.take(RaftMessage.AppendAck.class).getFirst().match());
    }

    @Test
    void whatHasQueuedUpIsSyncedAndAnsweredOnce() {
        Bench bench = Bench.voter().open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 0, 0, 1, 0), Bench.first(2, VOTERS)).run();
        bench.take(RaftMessage.AppendAck.class);
        bench.store.forget();
        for (int i = 1; i <= 10; i++) {
            bench.arrives(B, append(2, 1 + i, i, 2, 1, 0), entry(2, i - 1));
        }
        bench.run();
        assertEquals(1, bench.store.count("sync"));
        List<RaftMessage.AppendAck> acks = bench.take(RaftMessage.AppendAck.class);
        assertEquals(11, acks.getLast().match());
        assertEquals(1, acks.size());
    }

    @Test
    void aConflictingSuffixIsReplaced() {
        Bench bench = Bench.voter().log(1, 1, 1, 1).open().peers(B, C).run();
        bench.arrives(B, append(3, 1, 2, 1, 1, 0), Bench.first(3, VOTERS).putLong(0, 1))
                .run();
        assertEquals(1, bench.store.count("truncate 3"));
        assertEquals(3, bench.store.bounds().lastIndex());
        assertEquals(3, bench.store.bounds().lastTerm());
        assertEquals(3, bench.take(RaftMessage.AppendAck.class).getLast().match());
    }

    @Test
    void entriesThatAreThereAlreadyAreNotTouched() {
        Bench bench = Bench.voter().log(1, 1, 1, 1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 1, 1, 2, 0), entry(1, 0), entry(1, 1)).run();
        assertEquals(0, bench.store.count("append"));
        assertEquals(4, bench.store.bounds().lastIndex());
        assertEquals(3, bench.take(RaftMessage.AppendAck.class).getLast().match(), "only this was compared");
    }

    private static RaftMessage.AppendEntries afterPurge(long prevIndex, long prevTerm, long purgedBelow) {
        return new RaftMessage.AppendEntries(2, prevIndex + 1, prevIndex, prevTerm, 1, 0, true, purgedBelow);
    }

    @Test
    void aLogThatHasMissedPurgedTombstonesIsNotContinued() {
        Bench bench = Bench.voter().log(1, 1, 1).open().peers(B, C).run();
        long end = bench.store.bounds().endOffset();
        bench.arrives(B, afterPurge(3, 1, end + 1), entry(1, end)).run();
        assertInstanceOf(
                ConsensusException.Outdated.class, bench.listener.failures().getFirst());
        assertEquals(3, bench.store.bounds().lastIndex());
    }

    @Test
    void aLogThatHasAllPurgedTombstonesIsContinued() {
        Bench bench = Bench.voter().log(1, 1, 1).open().peers(B, C).run();
        long end = bench.store.bounds().endOffset();
        bench.arrives(B, afterPurge(3, 1, end), entry(1, end)).run();
        assertEquals(4, bench.store.bounds().lastIndex());
    }

    @Test
    void aNewCopyIsOutdatedOnlyByALaterPurge() {
        Bench bench = Bench.voter().open().peers(B, C).run();
        bench.arrives(B, afterPurge(0, 0, 50), Bench.first(2, VOTERS)).run();
        bench.arrives(B, afterPurge(1, 2, 50), entry(2, 0)).run();
        bench.arrives(B, afterPurge(2, 2, 50), entry(2, 1)).run();
        assertEquals(3, bench.store.bounds().lastIndex());
        bench.arrives(B, afterPurge(3, 2, 60), entry(2, 2)).run();
        assertInstanceOf(
                ConsensusException.Outdated.class, bench.listener.failures().getFirst());
    }

    /** A follower that has committed all it has. */
    private static Bench threeCommitted() {
        Bench bench = Bench.voter().log(1, 1, 1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 3, 1, 0, 3)).run();
        assertEquals(3, bench.replica().status().commitIndex());
        return bench;
    }

    /** What is committed here is lost elsewhere, if there are not so many terms between the two that an operator let another one lead alone. */
    private static void assertStopped(Bench bench, long leaderTerm) {
        Class<? extends Throwable> why =
                leaderTerm > UNKNOWN_TERMS ? ConsensusException.Diverged.class : InvariantBroken.class;
        assertEquals(why, bench.listener.failures().getFirst().getClass());
        assertEquals(3, bench.store.bounds().lastIndex(), "its log is left as it is");
        assertThrows(
                ConsensusException.ReplicaFailed.class, () -> bench.replica().status());
    }

    @Test
    void aLeaderThatContradictsWhatIsCommittedStopsTheReplica() {
        for (long term : new long[] {3, 3 + UNKNOWN_TERMS}) {
            Bench bench = threeCommitted();
            bench.arrives(C, append(term, 1, 1, 1, 1, 0), entry(term, 0)).run();
            assertStopped(bench, term);
        }
    }

    /** A leader looks for where the logs are the same, and would for ever. */
    @Test
    void aLeaderThatKnowsNothingOfWhatIsCommittedStopsTheReplica() {
        for (long term : new long[] {9, 9 + UNKNOWN_TERMS}) {
            Bench bench = threeCommitted();
            bench.arrives(C, append(term, 1, 2, term, 0, 0)).run();
            assertStopped(bench, term);
        }
    }

    @Test
    void aLeaderThatHasDroppedWhatIsCommittedIsTold() {
        Bench bench = threeCommitted();
        bench.arrives(B, append(2, 2, 2, -1, 0, 3)).run();
        assertEquals(List.of(), bench.listener.failures());
        assertEquals(3, bench.take(RaftMessage.AppendNack.class).getFirst().tryAt());
    }

    @Test
    void twoLeadersOfATermStopTheReplica() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 1, 1, 0, 0)).run();
        bench.arrives(C, append(2, 1, 1, 1, 0, 0)).run();
        assertInstanceOf(InvariantBroken.class, bench.listener.failures().getFirst());
    }

    @Test
    void aDifferentBaseOffsetStopsTheReplica() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 1, 1, 1, 0), entry(2, 77)).run();
        assertInstanceOf(InvariantBroken.class, bench.listener.failures().getFirst());
    }

    @Test
    void aLeaderOfAnEarlierTermIsToldSo() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(B, append(5, 1, 1, 1, 0, 0)).run();
        bench.take(RaftMessage.AppendAck.class);
        bench.arrives(C, append(4, 1, 1, 1, 1, 1), entry(4, 0)).run();
        assertEquals(5, bench.take(RaftMessage.AppendNack.class).getFirst().term());
        assertEquals(1, bench.store.bounds().lastIndex());
    }

    @Test
    void theTermIsOnDiskBeforeAnythingIsAppendedInIt() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.store.forget();
        bench.arrives(B, append(7, 1, 1, 1, 1, 0), Bench.first(7, VOTERS)).run();
        assertEquals(List.of("vote 7 b", "append", "sync"), bench.store.calls());
    }

    @Test
    void damagedEntriesAreAskedForAgain() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        ByteBuffer damaged = entry(2, 0);
        damaged.put(damaged.limit() - 1, (byte) ~damaged.get(damaged.limit() - 1));
        bench.arrives(B, append(2, 1, 1, 1, 1, 0), damaged).run();
        assertEquals(1, bench.store.bounds().lastIndex());
        assertEquals(1, bench.take(RaftMessage.AppendNack.class).getFirst().tryAt());
        assertEquals(List.of(), bench.listener.failures());
    }

    @Test
    void aFailingDiskStopsTheReplicaLoudly() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.store.failSyncs();
        bench.arrives(B, append(2, 1, 1, 1, 1, 0), entry(2, 0)).run();
        assertEquals(1, bench.listener.failures().size());
        assertTrue(bench.take(RaftMessage.AppendAck.class).stream().allMatch(a -> a.match() <= 1));
        bench.arrives(B, append(2, 2, 2, 2, 0, 2)).run();
        assertEquals(1, bench.listener.failures().size(), "told once");
        assertEquals(0, bench.listener.commitIndex());
    }

    @Test
    void closingEndsThoughTheLastSyncFails() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 1, 1, 1, 0), entry(2, 0)).runOne(); // the sync is asked for, and has not begun
        bench.store.failSyncs();
        assertTimeoutPreemptively(Duration.ofSeconds(20), bench::close);
        assertEquals(1, bench.listener.failures().size());
    }

    @Test
    void aSnapshotIsInstalledBeforeTheLogIsReset() {
        Bench bench = new Bench(Map.of(), ME, B, C).open().peers(B, C).run();
        var head = new RaftMessage.InstallSnapshot.Head(50, 500, 3, 60, 4, 610, List.of(B, C), 5);
        bench.arrives(B, new RaftMessage.InstallSnapshot(4, 1, head, 0), ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .run();
        assertEquals(3, bench.take(RaftMessage.InstallAck.class).getFirst().received());
        assertEquals(List.of(), bench.listener.snapshots());
        bench.store.forget();
        bench.arrives(B, new RaftMessage.InstallSnapshot(4, 2, head, 3), ByteBuffer.wrap(new byte[] {4, 5}))
                .run();
        assertEquals(5, bench.take(RaftMessage.InstallAck.class).getFirst().received());
        assertEquals(List.of("snapshot 60", "reset 50"), bench.store.calls());
        Snapshot snapshot = bench.listener.snapshots().getFirst();
        assertEquals(new Snapshot(60, 4, 610, List.of(B, C), new byte[] {1, 2, 3, 4, 5}), snapshot);
        assertEquals(snapshot, bench.store.snapshots().load().orElseThrow());
        assertEquals(50, bench.store.bounds().firstIndex(), "the log begins where the leader's does");
        assertEquals(500, bench.store.bounds().startOffset());
        bench.arrives(B, append(4, 3, 49, 3, 0, 0)).run();
        assertEquals(49, bench.take(RaftMessage.AppendAck.class).getLast().match());
    }

    /** A crash came between the two: what such a log has may have been meant to go. */
    @Test
    void aSnapshotBesideALogThatDidNotBeginAnewCommitsNothing() {
        Bench bench = Bench.voter().log(1, 1, 1);
        bench.store.snapshots().store(new Snapshot(60, 4, 610, VOTERS, new byte[0]));
        bench.open().peers(B, C).run();
        assertEquals(0, bench.replica().status().commitIndex());
        assertEquals(0, bench.replica().status().highWatermark());
        bench.arrives(B, append(5, 1, 1, 1, 1, 0), entry(5, 0)).run();
        assertEquals(List.of(), bench.listener.failures(), "and what differs from the leader's log is replaced");
        assertEquals(5, bench.store.bounds().lastTerm());
    }

    @Test
    void whatASnapshotAndTheLogHaveInCommonIsCommitted() {
        Bench bench = Bench.voter().log(1, 1, 1);
        bench.store.snapshots().store(new Snapshot(2, 1, 1, VOTERS, new byte[0]));
        bench.open().peers(B, C).run();
        assertEquals(2, bench.replica().status().commitIndex());
        assertEquals(1, bench.replica().status().highWatermark());
    }

    @Test
    void aResetThatWouldDropWhatIsCommittedStopsTheReplica() {
        for (long term : new long[] {8, 8 + UNKNOWN_TERMS}) {
            Bench bench = threeCommitted();
            var head = new RaftMessage.InstallSnapshot.Head(3, 1, 7, 9, 7, 8, VOTERS, 0);
            bench.arrives(C, new RaftMessage.InstallSnapshot(term, 1, head, 0)).run();
            assertStopped(bench, term);
        }
    }

    @Test
    void aFollowerAnswersNothingThatIsNotOnItsDisk() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.store.failSyncs();
        bench.arrives(B, append(2, 1, 1, 1, 1, 0), entry(2, 0)).run();
        assertEquals(2, bench.store.bounds().lastIndex(), "it is appended");
        assertTrue(bench.take(RaftMessage.AppendAck.class).stream().allMatch(a -> a.match() <= 1));
    }

    @Test
    void aUsableLogIsNotReset() {
        Bench bench = Bench.voter().log(1, 1, 1).open().peers(B, C).run();
        var head = new RaftMessage.InstallSnapshot.Head(3, 2, 1, 3, 1, 3, VOTERS, 0);
        bench.arrives(B, new RaftMessage.InstallSnapshot(2, 1, head, 0)).run();
        assertEquals(0, bench.store.count("reset 3"));
        assertEquals(List.of(), bench.listener.snapshots());
    }

    @Test
    void aReplicaThatRemembersNothingCountsOnlyWhenItHasWhatMightBeCommitted() {
        Bench bench = new Bench(Map.of(), ME, B, C).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 0, 0, 1, 2), Bench.first(2, VOTERS)).run();
        RaftMessage.AppendAck early = bench.take(RaftMessage.AppendAck.class).getLast();
        assertTrue(!early.voting() && early.match() == 1, early.toString());
        assertEquals(0, bench.store.load().term(), "nothing is remembered yet");
        bench.arrives(B, append(2, 2, 1, 2, 1, 2), entry(2, 0)).run();
        assertTrue(bench.take(RaftMessage.AppendAck.class).getLast().voting());
        assertEquals(2, bench.store.load().term());
    }

    @Test
    void aFollowerHasCaughtUpOnlyWithAllThatItsLeaderHasCommitted() {
        Bench bench = Bench.voter().log(1, 1).open().peers(B, C).run();
        long end = bench.store.bounds().endOffset();
        bench.arrives(B, append(2, 1, 2, 1, 1, 4), entry(1, end)).run();
        assertFalse(bench.replica().hasCaughtUp());
        bench.arrives(B, append(2, 2, 3, 1, 1, 4), entry(1, end + 1)).run();
        assertTrue(bench.replica().hasCaughtUp());
    }

    /** A leader has compacted entries 3 to 7, with offsets 3 to 9, into a hole. */
    private static ByteBuffer hole() {
        ByteBuffer hole = Batches.hole(1, 5, 7);
        RecordBatch.at(hole).assign(3, 1);
        return hole;
    }

    @Test
    void aHoleIsAppendedWithAllItsEntries() {
        Bench bench = Bench.voter().log(1, 1).open().peers(B, C).run();
        long end = bench.store.bounds().endOffset();
        ByteBuffer hole = Batches.hole(1, 5, 7);
        RecordBatch.at(hole).assign(end, 1);
        bench.arrives(B, append(2, 1, 2, 1, 6, 4), hole, entry(1, end + 7)).run();
        assertEquals(8, bench.store.bounds().lastIndex());
        assertEquals(end + 8, bench.store.bounds().endOffset());
        assertEquals(8, bench.take(RaftMessage.AppendAck.class).getLast().match());
        // The leader tells of index 4 so far: the hole is shown whole, and nothing behind it.
        assertEquals(4, bench.replica().status().commitIndex());
        assertEquals(end + 7, bench.replica().status().highWatermark());
    }

    @Test
    void theRestOfAHoleIsTakenByAFollowerThatHasItsBeginning() {
        Bench bench = Bench.voter().open().peers(B, C).run();
        bench.arrives(B, append(1, 1, 0, 0, 1, 0), Bench.first(1, VOTERS));
        bench.arrives(B, append(1, 2, 1, 1, 4, 0), entry(1, 0), entry(1, 1), entry(1, 2), entry(1, 3))
                .run();
        bench.take(RaftMessage.AppendAck.class);
        // The leader's hole begins at index 4, offset 2, and takes indexes up to 8; this follower has two of them.
        ByteBuffer hole = Batches.hole(1, 5, 9);
        RecordBatch.at(hole).assign(2, 1);

        bench.arrives(B, append(1, 3, 5, 1, 4, 9), hole, entry(1, 11)).run();

        assertEquals(9, bench.store.bounds().lastIndex());
        assertEquals(12, bench.store.bounds().endOffset());
        assertEquals(5, bench.store.entryAtIndex(5).orElseThrow().index());
        assertEquals(3, bench.store.entryAtIndex(7).orElseThrow().entries());
        assertEquals(9, bench.replica().status().commitIndex());
        assertEquals(9, bench.take(RaftMessage.AppendAck.class).getLast().match());
    }

    @Test
    void aPieceWithFewerEntriesThanItsSenderSaysIsAskedForAgain() {
        Bench bench = Bench.voter().log(1, 1, 1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 3, 1, 6, 0), hole()).run();
        bench.arrives(B, append(2, 2, 3, 1, 1, 0), entry(1, 3), entry(1, 4)).run();
        assertEquals(3, bench.store.bounds().lastIndex());
        assertEquals(2, bench.take(RaftMessage.AppendNack.class).size());
    }

    @Test
    void aFollowerWithoutRoomAppendsNoRecordsAndGoesOnWhenItHas() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(B, append(2, 1, 1, 1, 1, 0), Bench.first(2, VOTERS)).run();
        bench.take(RaftMessage.AppendAck.class);
        bench.listener.setFull(true);
        bench.arrives(B, append(2, 2, 2, 2, 1, 3), entry(2, 0)).run();
        assertEquals(2, bench.store.bounds().lastIndex());
        assertEquals(2, bench.take(RaftMessage.AppendAck.class).getLast().match(), "it says what it has");
        assertEquals(2, bench.replica().status().commitIndex(), "and commits no more");
        assertEquals(List.of(), bench.listener.failures());
        bench.arrives(B, append(3, 1, 2, 2, 1, 2), Bench.first(3, VOTERS)).run();
        assertEquals(3, bench.store.bounds().lastIndex(), "a leader's first entry has no records");
        bench.listener.setFull(false);
        bench.arrives(B, append(3, 2, 3, 3, 1, 4), entry(3, 0)).run();
        assertEquals(4, bench.store.bounds().lastIndex());
        assertEquals(4, bench.take(RaftMessage.AppendAck.class).getLast().match());
    }

    /** Where nobody writes, nothing else would tell it. */
    @Test
    void theBrokerLearnsAtOnceWhatTheSnapshotShowsToBeCommitted() {
        Bench bench = Bench.voter().log(1, 1, 1, 1);
        bench.store.snapshots().store(new Snapshot(4, 1, 3, VOTERS, new byte[0]));
        bench.open().run();
        assertEquals(4, bench.listener.commitIndex());
        assertEquals(bench.store.bounds().endOffset(), bench.listener.highWatermark());
    }

    @Test
    void theLastPartOfASnapshotMayComeTwice() {
        SnapshotReceiver snapshotReceiver = new SnapshotReceiver();
        RaftMessage.InstallSnapshot.Head head = new RaftMessage.InstallSnapshot.Head(4, 3, 1, 8, 1, 7, VOTERS, 3);
        assertTrue(snapshotReceiver
                .take(new RaftMessage.InstallSnapshot(2, 1, head, 0), ByteBuffer.allocate(2))
                .isEmpty());
        RaftMessage.InstallSnapshot last = new RaftMessage.InstallSnapshot(2, 2, head, 2);
        assertEquals(
                3,
                snapshotReceiver
                        .take(last, ByteBuffer.allocate(1))
                        .orElseThrow()
                        .state()
                        .length);
        assertTrue(snapshotReceiver.take(last, ByteBuffer.allocate(1)).isEmpty());
        assertEquals(3, snapshotReceiver.received());
    }
}
