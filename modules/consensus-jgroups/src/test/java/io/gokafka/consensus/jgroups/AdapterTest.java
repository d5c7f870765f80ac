package io.gokafka.consensus.jgroups;

import static io.gokafka.consensus.jgroups.Subject.B;
import static io.gokafka.consensus.jgroups.Subject.C;
import static io.gokafka.consensus.jgroups.Subject.VOTERS;
import static io.gokafka.consensus.jgroups.Subject.ack;
import static io.gokafka.consensus.jgroups.Subject.append;
import static io.gokafka.consensus.jgroups.Subject.sentBy;
import static io.gokafka.consensus.jgroups.Subject.vote;
import static io.gokafka.consensus.jgroups.Subject.voteRequest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.Vote;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the plugin adds to the library: durability, holes and bounds. */
class AdapterTest {
    private static final List<BrokerId> FOUR =
            Stream.concat(VOTERS.stream(), Stream.of(new BrokerId("d"))).toList();

    private final GuardedLibrary a = new GuardedLibrary();

    @AfterEach
    void close() {
        a.close();
    }

    @Test
    void termAndEntriesAreDurableBeforeTheyAreAcknowledged() {
        List<List<Long>> durableAtAnswer = new CopyOnWriteArrayList<>();
        a.onSend = message -> {
            if (message.getHeader(GuardedRaft.ID) instanceof AppendEntriesResponse) {
                durableAtAnswer.add(List.of(
                        a.store.votes().load().term(), a.store.log().bounds().durableIndex()));
            }
        };

        a.receive(append(B, 7, 0, 0, 0, 7, 7));

        assertEquals(List.of(List.of(7L, 2L)), durableAtAnswer);
    }

    @Test
    void leaderSyncsItsOwnLogBeforeItCommits() {
        a.winElection(1);
        List<Long> commitAtSync = new CopyOnWriteArrayList<>();
        a.beforeSync = () -> {
            a.post(ack(C, 1, 2)); // a follower that is quicker than the leader's disk
            a.awaitMailbox();
            commitAtSync.add(a.listener.commitIndex());
        };

        a.propose();

        assertEquals(List.of(1L), commitAtSync);
        assertEquals(2, a.commitIndex());
    }

    @Test
    void bothFollowersCommitWithoutTheLeadersSlowDisk() {
        a.winElection(1);
        List<Long> commitAtSync = new CopyOnWriteArrayList<>();
        a.beforeSync = () -> {
            a.post(ack(B, 1, 2));
            a.post(ack(C, 1, 2));
            a.awaitMailbox();
            commitAtSync.add(a.listener.commitIndex());
        };
        a.propose();
        assertEquals(List.of(2L), commitAtSync);
    }

    @Test
    void followerMayHaveCommittedMoreThanItAcknowledges() {
        a.winElection(1);
        a.propose();
        AppendResult result = new AppendResult(AppendResult.Result.OK, 1).commitIndex(2);

        a.receive(sentBy(B).putHeader(GuardedRaft.ID, new AppendEntriesResponse(1, result)));

        assertEquals(List.of(), a.listener.failures());
        assertEquals(1, a.commitIndex());
    }

    @Test
    void entriesThatArriveDuringASyncAreAcknowledgedAfterTheNextSync() {
        List<Long> acknowledged = new CopyOnWriteArrayList<>();
        a.onSend = message -> {
            if (message.getHeader(GuardedRaft.ID) instanceof AppendEntriesResponse) {
                acknowledged.add(a.acknowledged());
            }
        };
        a.afterSync = () -> {
            a.afterSync = () -> {};
            a.post(append(B, 1, 1, 1, 0, 1));
            a.awaitMailbox();
        };
        a.receive(append(B, 1, 0, 0, 0, 1));
        assertEquals(List.of(1L, 2L), acknowledged);
    }

    @Test
    void spareFollowerGetsItsEntriesInOneMessageOnceItIsNeeded() {
        a.winElection(1);
        a.receive(ack(B, 1, 1));
        a.receive(ack(C, 1, 1));
        List<Integer> entriesToC = new CopyOnWriteArrayList<>();
        a.onSend = message -> {
            if (C.equals(message.getDest()) && message.getHeader(GuardedRaft.ID) != null) {
                entriesToC.add(message.<LogEntries>getObject().size());
            }
        };
        a.propose();
        a.propose();
        assertEquals(List.of(), entriesToC);

        a.view(Subject.A, C);
        a.settle();
        assertEquals(List.of(2), entriesToC);
    }

    @Test
    void voteIsDurableBeforeItIsSentAndHoldsAfterARestart() {
        List<Vote> storedAtAnswer = new CopyOnWriteArrayList<>();
        a.onSend = message -> {
            if (message.getHeader(GuardedElection.ID) instanceof VoteResponse) {
                storedAtAnswer.add(a.store.votes().load());
            }
        };

        a.receive(voteRequest(B, 4, 0));
        a.reopen();
        a.receive(voteRequest(C, 4, 0));

        assertEquals(List.of(new Vote(4, RaftIds.brokerOf(B))), storedAtAnswer);
    }

    @Test
    void entriesAreDurableBeforeAVoteMentionsThem() {
        List<Long> durableAtVote = new CopyOnWriteArrayList<>();
        a.onSend = message -> {
            if (message.getHeader(GuardedElection.ID) instanceof VoteResponse) {
                durableAtVote.add(a.store.log().bounds().durableIndex());
            }
        };
        a.beforeAppend = () -> a.post(voteRequest(C, 2, 1));

        a.receive(append(B, 1, 0, 0, 0, 1));

        assertEquals(List.of(1L), durableAtVote);
    }

    @Test
    void proposalFailsWhenAnotherLeaderCommitsItsIndex() {
        a.winElection(1);
        Proposal proposal = a.replica().propose(RecordBatch.at(Batches.of(0, "value")));
        a.settle();

        a.receive(append(C, 2, 0, 0, 2, 2, 2));

        assertEquals(2, a.commitIndex());
        assertTrue(proposal.committed().isCompletedExceptionally());
    }

    @Test
    void damagedEntryCountsAsNotSent() {
        Message damaged = append(B, 1, 0, 0, 0, 1);
        LogEntry entry = damaged.<LogEntries>getObject().iterator().next();
        entry.command()[entry.offset() + entry.length() - 2] ^= 1;

        a.receive(damaged);

        assertEquals(List.of(), a.listener.failures());
        assertEquals(List.of(0L, 0L), List.of(a.lastIndex(), a.acknowledged()));
    }

    /** B votes, loses its disk, and acknowledges an entry to the old leader before C votes. */
    @Test
    void withFourVotersOnlyTheRecountNamesTheLeader() {

        try (GuardedLibrary organizer = new GuardedLibrary(new Vote(1, Optional.empty()), FOUR)) {
            AtomicLong entriesOfB = new AtomicLong();
            organizer.onSend = message -> {
                if (message.getHeader(GuardedElection.ID) instanceof VoteRequest) {
                    long entries = B.equals(message.getDest()) ? entriesOfB.getAndIncrement() : 0;
                    organizer.post(vote(message.getDest(), 2, entries, entries));
                }
            };
            organizer.organize();
            assertEquals(
                    RaftIds.brokerOf(B), organizer.replica().status().role().leader());
        }
    }

    @Test
    void acknowledgementsOfDifferentIndexesCommitWhatAMajorityHas() {
        try (GuardedLibrary leader = new GuardedLibrary(new Vote(1, Optional.empty()), FOUR)) {
            leader.winElection(2);
            leader.propose();
            leader.propose();
            leader.receive(ack(B, 2, 2));
            assertEquals(0, leader.commitIndex());
            leader.receive(ack(C, 2, 3));
            assertEquals(2, leader.commitIndex());
        }
    }

    @Test
    void failingSyncStopsTheReplicaWithoutAnAnswer() {
        StorageException fault = new StorageException("the disk has failed", new IOException("EIO"));
        a.beforeSync = () -> {
            throw fault;
        };

        a.receive(append(B, 1, 0, 0, 0, 1));

        assertEquals(List.of(fault), a.listener.failures());
        assertEquals(List.of(), a.sent(AppendEntriesResponse.class));
    }

    @Test
    void conflictWithACommittedEntryStopsTheReplicaAndKeepsItsLog() {
        a.receive(append(B, 1, 0, 0, 2, 1, 1));

        a.receive(append(C, 2, 1, 1, 0, 2));

        assertEquals(1, a.listener.failures().size());
        assertEquals(1, a.store.log().termAt(2));
    }

    @Test
    void followerHasCaughtUpOnceItHasWhatTheLeaderHadCommitted() {
        a.receive(append(B, 1, 0, 0, 3, 1, 1));
        assertFalse(a.replica().hasCaughtUp());

        a.receive(append(B, 1, 2, 1, 9, 1));

        assertTrue(a.replica().hasCaughtUp());
    }

    /** A leader that was just started does not know yet what earlier leaders have committed. */
    @Test
    void followerHasNotCaughtUpWithoutAnEntryOfTheLeadersTerm() {
        a.receive(append(B, 2, 0, 0, 0, 1));

        assertFalse(a.replica().hasCaughtUp());
    }

    /** The library commits an only voter's entries as it appends them, and its next message tells that commit index. */
    @Test
    void onlyVoterTellsALearnerNoCommitBeforeTheSync() {
        try (GuardedLibrary alone = new GuardedLibrary(new Vote(1, Optional.empty()), VOTERS.subList(0, 1))) {
            alone.receive(new Note.Standing(2, true, Optional.empty(), false, true, false, 0, List.of()).on(sentBy(B)));
            alone.receive(ack(B, 2, 1));
            List<Long> toldBeyondDurable = new CopyOnWriteArrayList<>();
            alone.onSend = _ -> toldBeyondDurable.add(
                    Math.max(0, alone.toldCommit() - alone.store.log().bounds().durableIndex()));
            alone.beforeAppend = () -> { // two more proposals queue up, each a message of its own
                alone.beforeAppend = () -> {};
                var _ = alone.replica().propose(RecordBatch.at(Batches.ofSize(0, 600 << 10)));
                var _ = alone.replica().propose(RecordBatch.at(Batches.ofSize(0, 600 << 10)));
            };

            alone.propose();

            assertEquals(4, alone.commitIndex());
            assertEquals(List.of(0L, 0L, 0L), toldBeyondDurable);
        }
    }

    /** The leader has compacted entries 1 to 5, of which this replica has two. */
    @Test
    void holeIsTakenFromWhereTheLogEnds() {
        a.receive(append(B, 1, 0, 0, 0, 1, 1));

        a.receive(append(
                B,
                1,
                0,
                0,
                5,
                LogEntries.create(StoreLog.entryOf(Hole.of(5, 0, 5, 1).buffer()))));
        a.receive(append(B, 1, 5, 1, 6, 1));

        assertEquals(6, a.acknowledged());
        assertEquals(6, a.listener.highWatermark());
    }

    @Test
    void followerWithoutRoomTakesNoRecords() {
        a.listener.setFull(true);

        a.receive(append(B, 1, 0, 0, 1, 1));

        assertEquals(List.of(0L, 0L, 0L), List.of(a.lastIndex(), a.acknowledged(), a.commitIndex()));
    }

    @Test
    void silentFollowerIsSentNoMoreThanItsWindow() {
        a.winElection(1);
        AtomicLong bytesToC = new AtomicLong();
        a.onSend = message -> bytesToC.addAndGet(C.equals(message.getDest()) ? message.getLength() : 0);

        for (int i = 0; i < 10; i++) {
            a.propose(Batches.ofSize(0, 1 << 20));
        }

        assertEquals(11, a.lastIndex());
        assertEquals(4, bytesToC.get() >> 20, "MiB");
    }
}
