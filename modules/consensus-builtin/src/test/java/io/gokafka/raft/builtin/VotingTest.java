package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a replica does when it is asked for its vote, or asks. */
class VotingTest {
    private static Verdict ask(Bench bench, io.gokafka.api.BrokerId organizer, long term, Kind kind) {
        bench.arrives(organizer, new RaftMessage.VoteRequest(term, kind)).run();
        return bench.take(RaftMessage.VoteResponse.class).getLast().verdict();
    }

    @Test
    void aVoteIsOnDiskBeforeItIsGiven() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        assertEquals(Verdict.GRANTED, ask(bench, B, 4, Kind.VOTE));
        assertEquals(new Vote(4, Optional.of(B)), bench.store.load());
    }

    @Test
    void aVoteThatCannotBeStoredIsNotGiven() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.store.failVotes();
        bench.arrives(B, new RaftMessage.VoteRequest(4, Kind.VOTE)).run();
        assertEquals(List.of(), bench.take(RaftMessage.VoteResponse.class));
        assertEquals(1, bench.listener.failures().size());
    }

    @Test
    void thereIsOneVoteATermAlsoAfterARestart() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        ask(bench, B, 4, Kind.VOTE);
        assertEquals(Verdict.STALE, ask(bench, C, 4, Kind.VOTE));
        bench.reopen().peers(B, C).run();
        assertEquals(Verdict.STALE, ask(bench, C, 4, Kind.VOTE));
        assertEquals(Verdict.GRANTED, ask(bench, B, 4, Kind.VOTE), "the same organiser may ask again");
    }

    /** The group was moved while this replica was away, and where it is now nobody has ever heard of it. */
    @Test
    void aReplicaThatMissesItsLeaderForLongAsksBrokersThatItKnowsNothingOf() {
        BrokerId stranger = new BrokerId("stranger");
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.reachable = List.of(ME, B, C, stranger);
        bench.pass(Duration.ofSeconds(6));
        assertTrue(bench.sent.stream()
                .anyMatch(s -> s.to().equals(stranger) && s.message() instanceof RaftMessage.LeaderQuery));
        assertFalse(bench.sent.stream().anyMatch(s -> s.to().equals(ME)));
    }

    /** The only replica that a group began with has lost its disk; others, which came later, have the log. */
    @Test
    void aReplicaThatHasLostItsLogDoesNotBeginTheGroupAnew() {
        Bench bench = new Bench(Map.of(), ME).notNew().open().peers(B, C).run();
        bench.replica().peersChanged(Map.of(ME, "me", B, "b", C, "c"), bench.replica()::startElection);
        bench.pass(Duration.ofSeconds(10));
        assertFalse(bench.replica().status().isLeader());
        assertEquals(Verdict.BLANK, ask(bench, B, 1, Kind.FIRST_VOTE));
        assertFalse(bench.take(RaftMessage.LeaderQuery.class).isEmpty(), "it asks for a leader instead");
    }

    @Test
    void aReplicaOfANewGroupBeginsIt() {
        Bench bench = new Bench(Map.of(), ME).open().peers().run();
        bench.replica().peersChanged(Map.of(ME, "me"), bench.replica()::startElection);
        bench.pass(Duration.ofSeconds(10));
        assertTrue(bench.replica().status().isLeader());
    }

    @Test
    void aNewGroupLeavesTheElectionToItsFirstVoterForTwoSeconds() {
        Bench bench = new Bench(Map.of(), B, ME, C).open().peers(B, C).run();

        bench.pass(Duration.ofMillis(1900));
        assertEquals(List.of(), bench.take(RaftMessage.VoteRequest.class));

        bench.pass(Duration.ofMillis(500));
        assertFalse(bench.take(RaftMessage.VoteRequest.class).isEmpty(), "the first voter may never open the group");
    }

    @Test
    void onlyInANewGroupTheFirstVoterAloneIsAskedForTheLeader() {
        Bench fresh = new Bench(Map.of(), B, ME, C).open().peers(B, C).run();
        assertEquals(List.of(B), fresh.sent.stream().map(Bench.Sent::to).toList());

        Bench wiped = new Bench(Map.of(), B, ME, C).notNew().open().peers(B, C).run();
        assertEquals(List.of(B, C), wiped.sent.stream().map(Bench.Sent::to).toList());
    }

    @Test
    void aSilentVoterOfANewGroupIsAskedAgainWhenItHasOpenedIt() {
        Bench bench = new Bench(Map.of(), ME, B, C).open().peers(B, C).run();
        bench.pass(Duration.ofMillis(1500));
        assertEquals(2, bench.take(RaftMessage.VoteRequest.class).size(), "each is asked once");

        bench.arrives(B, new RaftMessage.LeaderQuery(0)).run();
        assertEquals(1, bench.take(RaftMessage.VoteRequest.class).size());

        bench.pass(Duration.ofMillis(700));
        assertEquals(2, bench.take(RaftMessage.VoteRequest.class).size(), "after two seconds it begins anew");
    }

    @Test
    void onlyWhoMayTakeThisReplicaForTheLeaderIsToldThatItIsNone() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();

        bench.arrives(B, new RaftMessage.LeaderQuery(0)).run();
        assertEquals(List.of(), bench.take(RaftMessage.Resign.class));

        bench.arrives(B, new RaftMessage.LeaderQuery(1)).run();
        assertEquals(List.of(new RaftMessage.Resign(1, false)), bench.take(RaftMessage.Resign.class));
    }

    @Test
    void theReportedLogIsDurable() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.store.append(2, List.of(Batches.of(1, "not synced")));
        bench.reopen().peers(B, C).run();
        bench.store.forget();
        bench.arrives(B, new RaftMessage.VoteRequest(4, Kind.VOTE)).run();
        assertEquals(
                new LogEnd(1, 2),
                bench.take(RaftMessage.VoteResponse.class).getLast().end());
        assertEquals(List.of("sync", "vote 4 b"), bench.store.calls());
    }

    @Test
    void anOldLeadersEntriesAreNotAcceptedAfterTheVote() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(C, new RaftMessage.AppendEntries(2, 1, 1, 1, 0, 0, true)).run();
        bench.peers(B).run(); // c is gone
        assertEquals(Verdict.GRANTED, ask(bench, B, 3, Kind.VOTE));
        bench.take(RaftMessage.AppendAck.class);
        bench.arrives(C, new RaftMessage.AppendEntries(2, 2, 1, 1, 1, 0, true), Batches.of(2, "late"))
                .run();
        assertEquals(1, bench.store.bounds().lastIndex());
        assertEquals(List.of(), bench.take(RaftMessage.AppendAck.class));
    }

    @Test
    void aReplicaThatHasALeaderDoesNotVoteAgainstIt() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.arrives(B, new RaftMessage.AppendEntries(2, 1, 1, 1, 0, 0, true)).run();
        assertEquals(Verdict.LED, ask(bench, C, 9, Kind.PRE_VOTE));
        assertEquals(Verdict.LED, ask(bench, C, 9, Kind.VOTE));
        assertEquals(2, bench.store.load().term());
        assertEquals(Verdict.GRANTED, ask(bench, B, 3, Kind.VOTE), "but for the leader itself");
    }

    @Test
    void aReplicaThatRemembersNothingVotesOnlyInANewGroup() {
        Bench bench = new Bench(Map.of(), ME, B, C).open().peers(B, C).run();
        assertEquals(Verdict.BLANK, ask(bench, B, 4, Kind.PRE_VOTE));
        assertEquals(Verdict.BLANK, ask(bench, B, 4, Kind.VOTE));
        assertEquals(Vote.NONE, bench.store.load());
        assertEquals(Verdict.GRANTED, ask(bench, B, 1, Kind.FIRST_VOTE));
        assertEquals(Verdict.STALE, ask(bench, C, 1, Kind.FIRST_VOTE), "one vote a term");
        Bench old = Bench.voter().log(1).open().peers(B, C).run();
        assertEquals(Verdict.STALE, ask(old, B, 9, Kind.FIRST_VOTE), "the group is not new");
    }

    @Test
    void onlyTheOneWhoHasTheVoteNamesTheLeader() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        ask(bench, B, 4, Kind.VOTE);
        bench.arrives(C, new RaftMessage.Elected(4)).run();
        assertFalse(bench.replica().status().isLeader());
        bench.arrives(B, new RaftMessage.Elected(3)).run();
        assertFalse(bench.replica().status().isLeader());
        bench.arrives(B, new RaftMessage.Elected(4)).run();
        assertTrue(bench.replica().status().isLeader());
    }

    /** A message that comes twice, or late: a term that is led twice has two first entries at one index. */
    @Test
    void aLeaderIsNamedOnceATermAndInTheLifeThatVoted() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        ask(bench, B, 4, Kind.VOTE);
        bench.arrives(B, new RaftMessage.Elected(4)).run();
        bench.replica().peersChanged(Map.of(ME, "me"), bench.replica()::majorityLost);
        bench.run();
        bench.arrives(B, new RaftMessage.Elected(4)).run();
        assertFalse(bench.replica().status().isLeader());
        assertEquals(Verdict.STALE, ask(bench, B, 4, Kind.VOTE), "the term had its leader");
        bench.arrives(B, new RaftMessage.Elected(4)).run();
        assertFalse(bench.replica().status().isLeader());
        assertEquals(2, bench.store.bounds().lastIndex(), "one first entry of the term");
        Bench other = Bench.voter().log(1).open().peers(B, C).run();
        ask(other, B, 4, Kind.VOTE);
        other.reopen().peers(B, C).run();
        other.arrives(B, new RaftMessage.Elected(4)).run();
        assertFalse(other.replica().status().isLeader());
    }

    @Test
    void theMostUpToDateVoterIsNamed() {
        Bench bench = Bench.voter().log(1).open();
        bench.replica().peersChanged(Map.of(ME, "me", B, "b", C, "c"), bench.replica()::startElection);
        bench.run();
        for (Kind kind : List.of(Kind.PRE_VOTE, Kind.VOTE)) {
            long term = bench.take(RaftMessage.VoteRequest.class).getLast().term();
            bench.arrives(
                    B,
                    new RaftMessage.VoteResponse(
                            1, term, kind, Verdict.GRANTED, new LogEnd(1, 1), List.of(ME, B, C), Optional.empty()));
            bench.arrives(
                    C,
                    new RaftMessage.VoteResponse(
                            1, term, kind, Verdict.GRANTED, new LogEnd(1, 2), List.of(ME, B, C), Optional.empty()));
            bench.run();
        }
        assertFalse(bench.replica().status().isLeader());
        Bench.Sent named = bench.sent.stream()
                .filter(s -> s.message() instanceof RaftMessage.Elected)
                .findFirst()
                .orElseThrow();
        assertEquals(C, named.to());
    }

    @Test
    void anOrganizerThatVotedInALaterTermDoesNotLeadTheEarlierOne() {
        Bench bench = Bench.voter().log(1).open();
        bench.replica().peersChanged(Map.of(ME, "me", B, "b", C, "c"), bench.replica()::startElection);
        bench.run();
        LogEnd end = new LogEnd(0, 0);
        long asked = bench.take(RaftMessage.VoteRequest.class).getLast().term();
        bench.arrives(
                B,
                new RaftMessage.VoteResponse(
                        1, asked, Kind.PRE_VOTE, Verdict.GRANTED, end, List.of(ME, B, C), Optional.empty()));
        bench.arrives(
                C,
                new RaftMessage.VoteResponse(
                        1, asked, Kind.PRE_VOTE, Verdict.GRANTED, end, List.of(ME, B, C), Optional.empty()));
        bench.run();
        long term = bench.take(RaftMessage.VoteRequest.class).getLast().term();
        assertEquals(Verdict.GRANTED, ask(bench, C, term + 1, Kind.VOTE));
        bench.arrives(
                B,
                new RaftMessage.VoteResponse(
                        term, term, Kind.VOTE, Verdict.GRANTED, end, List.of(ME, B, C), Optional.empty()));
        bench.arrives(
                C,
                new RaftMessage.VoteResponse(
                        term, term, Kind.VOTE, Verdict.GRANTED, end, List.of(ME, B, C), Optional.empty()));
        bench.run();
        assertFalse(bench.replica().status().isLeader());
        assertEquals(List.of(), bench.listener.failures());
    }

    @Test
    void anElectionIsRepeatedUntilThereIsALeader() {
        Bench bench = Bench.voter().log(1).open().peers(B, C).run();
        bench.pass(Duration.ofSeconds(30));
        long rounds = bench.take(RaftMessage.VoteRequest.class).size() / 2;
        assertTrue(rounds > 20, rounds + " rounds in 30 s");
        assertEquals(1, bench.store.load().term(), "asking in vain does not raise the term");
    }

    /** Else voters that are none of the group's first ones would not see each other after all have been restarted. */
    @Test
    void theViewShowsTheVotersOfTheLogFromTheStart() {
        BrokerId later = new BrokerId("later");
        Bench bench = Bench.voter();
        bench.store.append(1, List.of(Bench.first(1, List.of(ME, later))));
        bench.open();
        assertEquals(List.of(ME, later), bench.shown);
    }

    @Test
    void withoutAMajorityInReachNothingIsTried() {
        Bench bench = Bench.voter().log(1).open().peers().run();
        bench.pass(Duration.ofSeconds(30));
        assertEquals(List.of(), bench.take(RaftMessage.VoteRequest.class));
    }
}
