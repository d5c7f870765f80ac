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
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.StoredVote;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica that has discarded the last of two entries. B never had that entry, and C still has it. */
final class DoubtTest {
    private static final List<BrokerId> VOTERS = List.of(ME, B, C);
    private static final LogEnd SHORT = new LogEnd(1, 1);
    private static final LogEnd INTACT = new LogEnd(1, 2);

    private final Bench bench = Bench.voter().log(1);
    private final Host host = new Host();
    private Doubt doubt;

    @BeforeEach
    void poll() {
        bench.store.votes().store(new Vote(1, Optional.empty()).inDoubt());
        doubt = new Doubt(ME, new StoredVote(bench.store, ME), Duration.ofSeconds(1));
        doubt.start(host);
        host.timer.run();
    }

    private void respond(BrokerId from, long term, Verdict verdict, LogEnd end) {
        doubt.onVoteResponse(from, response(term, host.asked, verdict, end));
    }

    private static RaftMessage.VoteResponse response(long term, long asked, Verdict verdict, LogEnd end) {
        return new RaftMessage.VoteResponse(term, asked, Kind.PRE_VOTE, verdict, end, VOTERS, Optional.empty());
    }

    @Test
    void aMajorityWithoutTheIntactReplicaDoesNotEndTheDoubt() {
        respond(B, 1, Verdict.GRANTED, SHORT);

        assertTrue(doubt.isBlank());
        assertFalse(doubt.mayVoteFor(B));
        assertTrue(bench.store.votes().load().isInDoubt());
    }

    @Test
    void onceAllHaveRespondedItVotesOnlyForTheIntactLogAndInANewTerm() {
        respond(B, 4, Verdict.GRANTED, SHORT);
        respond(C, 1, Verdict.GRANTED, INTACT);

        assertFalse(doubt.mayVoteFor(B));
        assertTrue(doubt.mayVoteFor(C));
        assertEquals(5, host.term);
        assertTrue(bench.store.votes().load().isInDoubt());
    }

    @Test
    void theDoubtEndsIfNoVoterHasMore() {
        respond(B, 1, Verdict.BLANK, SHORT);
        respond(C, 1, Verdict.BLANK, SHORT);

        assertFalse(bench.store.votes().load().isInDoubt());
    }

    @Test
    void itLeavesALeaderInPlace() {
        respond(B, 1, Verdict.LED, INTACT);
        respond(C, 1, Verdict.LED, INTACT);

        assertTrue(doubt.isBlank());
        assertEquals(1, host.term);
    }

    private static final class Host implements Doubt.Host {
        long term = 1;
        long asked;
        Runnable timer = () -> {};

        @Override
        public void enterTerm(long next) {
            term = next;
        }

        @Override
        public void sync() {}

        @Override
        public Collection<BrokerId> reachable() {
            return VOTERS;
        }

        @Override
        public List<BrokerId> voters() {
            return VOTERS;
        }

        @Override
        public boolean hasLeader() {
            return false;
        }

        @Override
        public RaftMessage.VoteResponse preVote(long nonce) {
            return response(term, nonce, Verdict.BLANK, SHORT);
        }

        @Override
        public void send(BrokerId to, RaftMessage message) {
            asked = ((RaftMessage.VoteRequest) message).term();
        }

        @Override
        public long now() {
            return 0;
        }

        @Override
        public void after(Duration delay, Runnable task) {
            timer = task;
        }

        @Override
        public void electSoon() {}
    }
}
