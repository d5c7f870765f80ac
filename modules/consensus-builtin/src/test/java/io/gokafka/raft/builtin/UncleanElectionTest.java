package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.UncleanElection;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A replica that an operator tells to lead, as a majority is lost. */
class UncleanElectionTest {
    private static final Duration LONG = Duration.ofSeconds(10);

    private static final long UNKNOWN_TERMS = 1 << 16;

    private final Bench bench = Bench.voter().log(1).open().peers().run();

    private static RaftMessage.VoteResponse ballot(long term, Verdict verdict, LogEnd end) {
        return new RaftMessage.VoteResponse(term, 2, Kind.PRE_VOTE, verdict, end, List.of(ME, B, C), Optional.empty());
    }

    @Test
    void itLeadsAloneWithWhatItHas() {
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME));
        bench.pass(LONG);
        assertEquals(ME, leader.join());
        assertTrue(bench.replica().status().isLeader());
        assertEquals(List.of(ME), bench.replica().status().voters());
        assertEquals(2, bench.replica().status().commitIndex());
        assertEquals(new Vote(1 + UNKNOWN_TERMS, Optional.of(ME)), bench.store.load());
        bench.reopen().peers().run();
        assertEquals(List.of(ME), bench.replica().status().voters(), "also after a restart");
    }

    @Test
    void oneOfThreeVotersDoesNotLeadUnlessLossIsAccepted() {
        CompletableFuture<BrokerId> leader = bench.replica().leadAloneWithoutLoss(List.of(ME));
        bench.pass(LONG);
        assertInstanceOf(ConsensusException.Indeterminate.class, leader.exceptionNow());
        assertFalse(bench.replica().status().isLeader());
    }

    @Test
    void oneOfTwoVotersHasAllUnlessItIsBlankOrHasVotedSince() {
        assertTrue(oneOfTwoHasAll(1, Verdict.GRANTED));
        assertFalse(oneOfTwoHasAll(1, Verdict.BLANK));
        assertFalse(oneOfTwoHasAll(2, Verdict.GRANTED));
    }

    private static boolean oneOfTwoHasAll(long term, Verdict verdict) {
        return UncleanElection.hasAllCommitted(Map.of(
                ME,
                new RaftMessage.VoteResponse(
                        term, term + 1, Kind.PRE_VOTE, verdict, new LogEnd(1, 5), List.of(ME, B), Optional.empty())));
    }

    @Test
    void itsTermIsNewToAllWhoAnswer() {
        bench.reachable = List.of(ME, B);
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, B));
        bench.run().arrives(B, ballot(7, Verdict.BLANK, new LogEnd(0, 0))).run();
        assertEquals(ME, leader.join());
        assertEquals(7 + UNKNOWN_TERMS, bench.replica().status().role().term(), "and to those who are lost");
    }

    /** A damaged journal costs a replica its vote, and may cost the metadata the note of the last leader. */
    @Test
    void itsTermIsAboveItsLogWhenItHasLostItsVote() {
        long ledAlone = 5 + UNKNOWN_TERMS;
        Bench blank =
                new Bench(Map.of(), ME).notNew().log(1, ledAlone).open().peers().run();
        CompletableFuture<BrokerId> leader = blank.replica().leadAlone(List.of(ME));
        blank.pass(LONG);
        assertEquals(new Vote(ledAlone + UNKNOWN_TERMS, Optional.of(ME)), blank.store.load());
        assertEquals(ME, leader.join());
        assertTrue(blank.replica().status().isLeader());
    }

    @Test
    void whoHasMoreIsNamedInstead() {
        bench.reachable = List.of(ME, B);
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, B));
        bench.run().arrives(B, ballot(1, Verdict.BLANK, new LogEnd(1, 2))).run();
        assertEquals(B, leader.join());
        assertFalse(bench.replica().status().isLeader());
    }

    @Test
    void ofEqualReplicasOnlyOneLeads() {
        for (BrokerId other : List.of(B, new BrokerId("zoe"))) {
            bench.reopen().reachable = List.of(ME, other);
            CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, other));
            bench.run()
                    .arrives(other, ballot(1, Verdict.BLANK, new LogEnd(1, 1)))
                    .run();
            assertEquals(other.equals(B) ? B : ME, leader.join());
            assertEquals(!other.equals(B), bench.replica().status().isLeader());
        }
    }

    @Test
    void whoTellsItAgainGetsTheSameAnswer() {
        bench.reachable = List.of(ME, B);
        CompletableFuture<BrokerId> first = bench.replica().leadAlone(List.of(ME, B));
        CompletableFuture<BrokerId> second = bench.replica().leadAlone(List.of(ME, B));
        bench.run();
        assertEquals(1, bench.take(RaftMessage.VoteRequest.class).size());
        bench.arrives(B, ballot(1, Verdict.BLANK, new LogEnd(0, 0))).run();
        assertEquals(ME, first.join());
        assertEquals(ME, second.join());
    }

    /** Whoever did not hear it meanwhile may lead. */
    @Test
    void whatItHeardLongAgoCountsNoMore() {
        bench.reachable = List.of(ME, B);
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, B));
        bench.run()
                .sleep(LONG)
                .arrives(B, ballot(1, Verdict.BLANK, new LogEnd(1, 0)))
                .run();
        assertInstanceOf(ConsensusException.Refused.class, Await.failure(leader));
        assertFalse(bench.replica().status().isLeader());
    }

    /** It may have more, and be busy with opening its log, or be out of reach for a moment. */
    @Test
    void allThatAreNamedMustHaveAnswered() {
        BrokerId fresh = new BrokerId("new");
        for (List<BrokerId> reachable : List.of(List.of(ME, C), List.of(ME, fresh), List.of(ME))) {
            bench.reopen().reachable = reachable;
            BrokerId silent = reachable.size() == 1 ? fresh : reachable.getLast();
            CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, silent));
            bench.pass(LONG);
            Throwable refusal = Await.failure(leader);
            assertInstanceOf(ConsensusException.Refused.class, refusal);
            assertTrue(String.valueOf(refusal.getMessage()).contains("[" + silent + "]"), refusal.getMessage());
        }
        bench.reachable = List.of(ME, new BrokerId("stranger"));
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME));
        bench.pass(LONG);
        assertEquals(ME, leader.join(), "who has no replica cannot answer");
    }

    /** It has been opened a moment ago, and knows nobody. */
    @Test
    void whoIsNotConnectedYetDoesNotLeadAlone() {
        bench.reachable = List.of();
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME));
        bench.pass(LONG);
        assertInstanceOf(ConsensusException.Refused.class, Await.failure(leader));
        assertFalse(bench.replica().status().isLeader());
    }

    /** What a replica that was made to lead alone has acknowledged since is not lost by an election among the others, but by an operator's word. */
    @Test
    void thoseWhoWereLeftBehindElectNobodyUntilTheyAreToldTo() {
        bench.lastTerm = 1 + UNKNOWN_TERMS;
        bench.reachable = List.of(ME, B);
        bench.peers(B).run().take(RaftMessage.VoteRequest.class);
        bench.replica().startElection();
        bench.arrives(B, new RaftMessage.VoteRequest(9, Kind.VOTE)).pass(LONG);
        assertEquals(List.of(), bench.take(RaftMessage.VoteRequest.class));
        assertEquals(
                Verdict.BLANK,
                bench.take(RaftMessage.VoteResponse.class).getFirst().verdict());

        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, B));
        bench.run().arrives(B, ballot(1, Verdict.BLANK, new LogEnd(1, 0))).run();
        assertEquals(ME, leader.join());
        assertEquals(1 + 2 * UNKNOWN_TERMS, bench.replica().status().role().term(), "a term that never was");
    }

    /** After a restart its broker may not know of the one that it had begun to follow. */
    @Test
    void whoHasHeardOfTheOtherAndHasNothingOfItElectsNobody() {
        bench.peers(B)
                .arrives(B, new RaftMessage.AppendEntries(1 + UNKNOWN_TERMS, 1, 1, 1, 0, 0, true))
                .run();
        bench.reopen().reachable = List.of(ME, B);
        bench.peers(B).run().take(RaftMessage.VoteRequest.class);
        bench.replica().startElection();
        bench.pass(LONG);
        assertEquals(List.of(), bench.take(RaftMessage.VoteRequest.class));
    }

    /** It was out of reach of the other, or elected by some who had not heard of that yet. */
    @Test
    void aLeaderThatWasLeftBehindLeadsNoMore() {
        Bench led = Bench.voter().lead();
        led.replica().housekeep(false, LONG);
        led.run();
        assertTrue(led.replica().leads());
        led.lastTerm = 2 + UNKNOWN_TERMS;
        led.replica().housekeep(false, LONG);
        led.run().take(RaftMessage.VoteRequest.class);
        assertFalse(led.replica().leads());
        led.pass(LONG);
        assertEquals(List.of(), led.take(RaftMessage.VoteRequest.class), "nor holds it an election");
    }

    @Test
    void nobodyLeadsAloneWhileAnElectionIsHeld() {
        bench.reachable = List.of(ME, new BrokerId("stranger"));
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME));
        bench.run().arrives(B, new RaftMessage.VoteRequest(2, Kind.VOTE)).run().pass(LONG);
        assertInstanceOf(ConsensusException.Refused.class, Await.failure(leader));
        assertEquals(List.of(), bench.listener.failures());
        assertFalse(bench.replica().status().isLeader());
    }

    /** All that are left have lost what they had: nobody takes the group for a new one, and nobody else would lead it. */
    @Test
    void anEmptyReplicaLeadsWhereNothingIsLeft() {
        Bench empty = new Bench(Map.of(), ME).notNew().open().peers().run();
        CompletableFuture<BrokerId> leader = empty.replica().leadAlone(List.of(ME));
        empty.pass(LONG);
        assertEquals(ME, leader.join());
        assertTrue(empty.replica().status().isLeader());
    }

    @Test
    void nobodyLeadsAloneWhereThereIsALeaderOrOneCanBeElected() {
        for (Verdict verdict : List.of(Verdict.LED, Verdict.GRANTED)) {
            bench.reachable = List.of(ME, B);
            CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, B));
            bench.run().arrives(B, ballot(1, verdict, new LogEnd(1, 1))).run();
            assertInstanceOf(ConsensusException.Refused.class, Await.failure(leader));
            assertEquals(List.of(ME, B, C), bench.replica().status().voters());
        }
    }

    @Test
    void whoAsksIsAnsweredThoughTheVoteCannotBeStored() {
        bench.store.failVotes();
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME));
        bench.pass(LONG);
        assertInstanceOf(ConsensusException.ReplicaFailed.class, Await.failure(leader));
    }

    @Test
    void whoAsksIsAnsweredThoughTheReplicaIsClosed() {
        bench.reachable = List.of(ME, B);
        CompletableFuture<BrokerId> leader = bench.replica().leadAlone(List.of(ME, B));
        bench.run().close();
        assertInstanceOf(ConsensusException.class, Await.failure(leader));
    }
}
