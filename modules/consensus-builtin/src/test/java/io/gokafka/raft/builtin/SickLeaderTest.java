package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static io.gokafka.raft.builtin.Bench.TERM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Leaders with a slow disk, and leaders that only some replicas reach. */
class SickLeaderTest {
    @Test
    void leaderWithASlowDiskHandsOverWithoutAWrite() {
        Bench bench = Bench.leading();
        bench.hasSlowDisk = true;
        CompletableFuture<Void> done = bench.replica().transferLeadership(B);
        bench.run().arrives(B, new RaftMessage.VoteRequest(TERM + 1, Kind.VOTE)).pass(Duration.ofMillis(500));
        assertEquals(2, bench.take(RaftMessage.Resign.class).size());
        assertEquals(List.of(), bench.take(RaftMessage.VoteRequest.class));
        assertEquals(TERM, bench.store.votes().load().term());

        bench.arrives(B, new RaftMessage.AppendEntries(TERM + 1, 1, 1, TERM, 0, 0, true))
                .run();
        assertEquals(Future.State.SUCCESS, done.state());
    }

    @Test
    void resignedLeaderVotesAgainWhenTheOthersElectNobody() {
        Bench bench = Bench.leading();
        bench.hasSlowDisk = true;
        var _ = bench.replica().transferLeadership(B);
        bench.pass(Duration.ofSeconds(1))
                .arrives(B, new RaftMessage.VoteRequest(TERM + 1, Kind.VOTE))
                .run();
        assertEquals(
                Verdict.GRANTED,
                bench.take(RaftMessage.VoteResponse.class).getFirst().verdict());
    }

    @Test
    void slowLeaderThatTheMajorityNeedsHoldsTheElectionItself() {
        Bench bench = Bench.leading();
        bench.hasSlowDisk = true;
        bench.replica().peersChanged(Map.of(ME, "me", B, "b"), () -> {});
        var _ = bench.replica().transferLeadership(B);
        assertEquals(
                List.of(new RaftMessage.VoteRequest(TERM + 1, Kind.VOTE)),
                bench.run().take(RaftMessage.VoteRequest.class));
    }

    @Test
    void namedLeaderThatReachesNoMajorityResigns() {
        Bench bench = new Bench(Map.of(), ME, B, C, new BrokerId("d"), new BrokerId("e"));
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1)
                .open()
                .peers(B)
                .arrives(B, new RaftMessage.VoteRequest(TERM, Kind.VOTE))
                .arrives(B, new RaftMessage.Elected(TERM))
                .run();
        assertTrue(bench.replica().status().isLeader());
        assertFalse(bench.pass(Duration.ofSeconds(1)).replica().status().isLeader());
    }

    @Test
    void leaderThatNeverHearsFromItsSuccessorCeasesToLead() {
        Bench bench = Bench.leading();
        var _ = bench.replica().transferLeadership(B);
        bench.run();
        for (BrokerId voter : List.of(B, C)) {
            bench.arrives(
                    voter,
                    new RaftMessage.VoteResponse(
                            TERM + 1,
                            TERM + 1,
                            Kind.VOTE,
                            Verdict.GRANTED,
                            new LogEnd(TERM, 1),
                            List.of(ME, B, C),
                            Optional.empty()));
        }
        assertEquals(1, bench.run().take(RaftMessage.Elected.class).size());
        Proposal held = bench.propose("x");

        refuseAsLed(bench.peers(C), 2);

        assertFalse(bench.replica().status().isLeader());
        assertTrue(held.committed().isCompletedExceptionally());
    }

    @Test
    void resignedLeaderWinsNoTie() {
        List<BrokerId> voters = List.of(B, ME, C);
        Bench bench = new Bench(Map.of(), B, ME, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1)
                .open()
                .peers(B)
                .arrives(B, new RaftMessage.AppendEntries(1, 1, 1, 1, 0, 1, true))
                .arrives(B, new RaftMessage.Resign(1, false))
                .run();
        for (Kind kind : List.of(Kind.PRE_VOTE, Kind.VOTE)) {
            bench.arrives(
                            B,
                            new RaftMessage.VoteResponse(
                                    1, TERM, kind, Verdict.GRANTED, new LogEnd(1, 1), voters, Optional.empty()))
                    .run();
        }
        assertTrue(bench.replica().status().isLeader());
    }

    @Test
    void replicaBehindABrokenLinkAsksLessAndLessOften() {
        Bench bench = Bench.voter().log(1).open().peers(C).run();
        refuseAsLed(bench, 30);
        int later = refuseAsLed(bench, 60);
        assertTrue(later >= 5 && later <= 7, later + " pre-votes in a minute");
    }

    /** Returns the number of pre-votes. */
    private static int refuseAsLed(Bench bench, int seconds) {
        int count = 0;
        for (int i = 0; i < seconds * 100; i++) {
            for (RaftMessage.VoteRequest request :
                    bench.pass(Duration.ofMillis(10)).take(RaftMessage.VoteRequest.class)) {
                count++;
                bench.arrives(
                        C,
                        new RaftMessage.VoteResponse(
                                1,
                                request.term(),
                                request.kind(),
                                Verdict.LED,
                                new LogEnd(1, 1),
                                List.of(ME, B, C),
                                Optional.of(B)));
            }
        }
        return count;
    }
}
