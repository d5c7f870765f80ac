package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static io.gokafka.raft.builtin.Bench.TERM;
import static io.gokafka.raft.builtin.Bench.ack;
import static io.gokafka.raft.builtin.Bench.leading;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.storage.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a leader does with proposals and answers. */
class LeaderTest {
    @Test
    void entriesOfEarlierTermsAreNotCommittedByCounting() {
        Bench bench = Bench.voter().log(1, 1, 1).lead();
        bench.arrives(B, ack(100, 3)).arrives(C, ack(100, 3)).run();
        assertEquals(0, bench.replica().status().commitIndex(), "all have them, but none is of this term");
        assertTrue(bench.take(RaftMessage.AppendEntries.class).stream().allMatch(a -> a.commit() == 0));
        bench.arrives(B, ack(101, 4)).run();
        assertEquals(4, bench.replica().status().commitIndex());
    }

    @Test
    void ownDiskCountsOnlyOnceItIsSynced() {
        Bench bench = leading();
        Proposal proposal = bench.propose("x");
        List<Boolean> doneTooEarly = new ArrayList<>();
        bench.store.whileItIsSynced(() -> {
            bench.arrives(B, ack(100, 2)).run();
            doneTooEarly.add(
                    proposal.committed().isDone() || proposal.appended().isDone());
        });
        bench.run();
        assertEquals(List.of(false), doneTooEarly, "only b has it on disk");
        assertTrue(proposal.committed().isDone() && proposal.appended().isDone());
    }

    @Test
    void aNewLeaderTellsOfNoCommitBeforeThatOfItsFirstEntry() {
        Bench bench = Bench.voter().log(1, 1, 1);
        bench.store.snapshots().store(new Snapshot(2, 1, 1, List.of(ME, B, C), new byte[0]));
        bench.lead();
        assertEquals(2, bench.replica().status().commitIndex());
        List<RaftMessage.AppendEntries> early = bench.take(RaftMessage.AppendEntries.class);
        assertFalse(early.isEmpty());
        assertTrue(early.stream().allMatch(a -> a.commit() == 0), "an earlier leader may have committed more");
        bench.arrives(B, ack(100, 3)).run();
        List<RaftMessage.AppendEntries> toAVoter = bench.take(RaftMessage.AppendEntries.class);
        assertFalse(toAVoter.isEmpty());
        assertTrue(toAVoter.stream().allMatch(a -> a.commit() == 0), "nor is it known to one that votes");
        bench.arrives(B, ack(101, 4)).run();
        assertTrue(bench.take(RaftMessage.AppendEntries.class).stream().allMatch(a -> a.commit() == 4));
    }

    @Test
    void whatAReplicaThatFailsHadAppendedIsIndeterminate() {
        Bench bench = leading();
        Proposal appended = bench.propose("the others may commit it");
        bench.store.failSyncs();
        bench.run();
        assertInstanceOf(ConsensusException.Indeterminate.class, Await.failure(appended.committed()));
        assertInstanceOf(ConsensusException.Indeterminate.class, Await.failure(appended.appended()));
        Proposal later = bench.propose("never appended");
        bench.run();
        assertInstanceOf(ConsensusException.ReplicaFailed.class, Await.failure(later.committed()));
    }

    @Test
    void aReplicaThatRemembersNothingIsNotCounted() {
        Bench bench = leading();
        Proposal proposal = bench.propose("x");
        bench.run();
        bench.arrives(B, new RaftMessage.AppendAck(TERM, 101, 2, false)).run();
        // this replica and b have it, but b is blank
        assertFalse(proposal.committed().isDone());
        bench.arrives(C, ack(101, 2)).run();
        assertTrue(proposal.committed().isDone());
    }

    @Test
    void committingReadsNothingBack() {
        Bench bench = leading();
        for (int last = 3; last < 43; last += 2) {
            Proposal first = bench.propose("v");
            Proposal second = bench.propose("w");
            bench.run();
            bench.arrives(B, ack(200 + last, last - 1)).run();
            assertTrue(first.committed().isDone() && !second.committed().isDone(), "not all that is in the log");
            bench.arrives(C, ack(200 + last, last)).run();
            assertTrue(second.committed().isDone());
        }
        assertEquals(0, bench.store.count("read") + bench.store.count("locate"));
    }

    @Test
    void proposalsWaitForRoomAndAreRefusedWhenItDoesNotCome() {
        Bench bench = new Bench(Map.of("max-in-flight", "64KiB", "overload-timeout", "10ms"), ME, B, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.lead();
        Proposal first = bench.replica().propose(RecordBatch.at(Batches.ofSize(0, 60_000)));
        Proposal second = bench.replica().propose(RecordBatch.at(Batches.ofSize(0, 60_000)));
        assertInstanceOf(ConsensusException.Overloaded.class, Await.failure(second.committed()));
        bench.run();
        bench.arrives(B, ack(100, 2)).run();
        assertTrue(first.committed().isDone());
        Proposal third = bench.replica().propose(RecordBatch.at(Batches.ofSize(0, 60_000)));
        assertFalse(third.committed().isDone());
    }

    @Test
    void whatWasAppendedIsIndeterminateWhenLeadershipIsLost() {
        Bench bench = leading();
        Proposal appended = bench.propose("x");
        bench.run();
        bench.arrives(B, new RaftMessage.AppendNack(9, 0, 0)).run();
        assertInstanceOf(ConsensusException.Indeterminate.class, Await.failure(appended.committed()));
        assertEquals(9, bench.store.load().term());
        assertInstanceOf(Role.Follower.class, bench.replica().status().role());
        assertEquals(2, bench.take(RaftMessage.Resign.class).size());
    }

    @Test
    void aLeaderWithoutAMajorityStepsDown() {
        Bench bench = leading();
        Proposal proposal = bench.propose("x");
        bench.run();
        bench.replica().peersChanged(Map.of(ME, "me"), bench.replica()::majorityLost);
        bench.run();
        assertInstanceOf(ConsensusException.Indeterminate.class, Await.failure(proposal.committed()));
        assertFalse(bench.replica().status().isLeader());
    }

    @Test
    void anAnswerOfAnEarlierLifeOfAFollowerIsNotCountedForTheNext() {
        Bench bench = leading();
        bench.propose("x");
        bench.run();
        bench.replica().peersChanged(Map.of(ME, "me", B, "b again", C, "c again"), () -> {});
        bench.run();
        Map<BrokerId, Long> matches = bench.replica().status().matchIndex();
        assertEquals(Map.of(B, 0L, C, 0L), matches);
    }

    @Test
    void aReadBarrierNeedsAnswersOfAMajority() {
        Bench bench = leading();
        var barrier = bench.replica().readBarrier();
        bench.run();
        List<RaftMessage.AppendEntries> questions = bench.take(RaftMessage.AppendEntries.class);
        assertEquals(2, questions.size());
        assertFalse(barrier.isDone());
        bench.arrives(B, ack(questions.getFirst().seq(), 1)).run();
        assertEquals(1L, barrier.join());
    }

    /** Else it would count again because of a leader that another one has followed, unheard. */
    @Test
    void aBlankReplicaIsToldWhatIsCommittedOnceOthersHaveConfirmedTheLeader() {
        Bench bench = leading();
        bench.take(RaftMessage.AppendEntries.class);
        bench.replica().peersChanged(Map.of(ME, "me", B, "b, wiped", C, "c"), () -> {});
        bench.run();
        RaftMessage.AppendEntries probe =
                bench.take(RaftMessage.AppendEntries.class).getFirst();
        assertEquals(0, probe.commit());
        bench.arrives(B, new RaftMessage.AppendAck(2, probe.seq(), 1, false)).run();
        List<Bench.Sent> asked = List.copyOf(bench.sent);
        assertTrue(asked.stream().filter(s -> s.to().equals(B)).allMatch(s -> commitIn(s) == 0));
        Bench.Sent question =
                asked.stream().filter(s -> s.to().equals(C)).findFirst().orElseThrow();
        bench.sent.clear();
        bench.arrives(C, ack(((RaftMessage.AppendEntries) question.message()).seq(), 1))
                .run();
        assertTrue(bench.sent.stream().anyMatch(s -> s.to().equals(B) && commitIn(s) == 1));
    }

    private static long commitIn(Bench.Sent sent) {
        return sent.message() instanceof RaftMessage.AppendEntries append ? append.commit() : 0;
    }

    @Test
    void aReplicaThatRemembersNothingConfirmsNoRead() {
        Bench bench = leading();
        var barrier = bench.replica().readBarrier();
        bench.run();
        long seq = bench.take(RaftMessage.AppendEntries.class).getFirst().seq();
        bench.arrives(B, new RaftMessage.AppendAck(TERM, seq, 1, false)).run();
        assertFalse(barrier.isDone(), "it may have helped to elect another leader, and forgotten");
        bench.arrives(C, ack(seq, 1)).run();
        assertEquals(1L, barrier.join());
    }

    @Test
    void aReadWaitsForTheFirstEntryOfTheTerm() {
        Bench bench = Bench.voter().log(1, 1).lead();
        var barrier = bench.replica().readBarrier();
        bench.arrives(B, ack(100, 2)).arrives(C, ack(100, 2)).run();
        assertFalse(barrier.isDone(), "a majority has answered, but what an earlier leader committed is not known");
        bench.arrives(B, ack(101, 3)).run();
        assertEquals(3L, barrier.join());
    }

    @Test
    void anEntryHasTheTermAndTheOffsetThatItWasAppendedWith() {
        Bench bench = leading();
        Proposal proposal = bench.propose("x");
        bench.propose("y");
        bench.run();
        bench.arrives(B, ack(101, 3)).run();
        assertEquals(new Proposal.Entry(2, TERM, 0), proposal.committed().join());
        RecordBatch stored = RecordBatch.at(bench.store.readEntries(3, 3, 1_000).toBuffer());
        assertEquals(TERM, stored.leaderEpoch());
        assertEquals(1, stored.baseOffset(), "where the entry before ends");
        assertTrue(stored.crcMatches());
    }
}
