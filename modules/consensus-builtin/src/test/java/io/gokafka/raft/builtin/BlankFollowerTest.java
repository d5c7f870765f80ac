package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a leader does with a follower that has lost its disk, until that counts again. */
class BlankFollowerTest {
    private static final long TERM = 2;

    /** Leads b and c, which have all; then b comes back with nothing. */
    private static Bench leading(Map<BrokerId, Object> reachable) {
        Bench bench = Bench.voter().lead();
        bench.arrives(B, new RaftMessage.AppendAck(TERM, 2, 1, true))
                .arrives(C, new RaftMessage.AppendAck(TERM, 2, 1, true));
        bench.run().sent.clear();
        bench.replica().peersChanged(reachable, () -> {});
        return bench.run();
    }

    /** Has a replica answer what it was asked; returns how often. */
    private static int answers(Bench bench, BrokerId replica, boolean voting) {
        List<RaftMessage.AppendEntries> questions = appendsTo(bench, replica).stream()
                .filter(RaftMessage.AppendEntries::reply)
                .toList();
        bench.sent.removeIf(s -> s.to().equals(replica));
        questions.forEach(q -> bench.arrives(replica, new RaftMessage.AppendAck(TERM, q.seq(), 1, voting)));
        bench.run();
        return questions.size();
    }

    private static List<RaftMessage.AppendEntries> appendsTo(Bench bench, BrokerId replica) {
        return bench.sent.stream()
                .filter(s -> s.to().equals(replica) && s.message() instanceof RaftMessage.AppendEntries)
                .map(s -> (RaftMessage.AppendEntries) s.message())
                .toList();
    }

    private static boolean isToldTheCommit(Bench bench) {
        return appendsTo(bench, B).stream().anyMatch(a -> a.commit() == 1);
    }

    @Test
    void itIsLeftInPeaceWhileNobodyCanConfirmTheLeader() {
        Bench bench = leading(Map.of(ME, "me", B, "b, wiped"));
        int answered = 0;
        for (int i = 0; i < 50; i++) {
            answered += answers(bench, B, false);
        }
        assertEquals(1, answered, "it was compared with the leader's log");
        bench.pass(Duration.ofMinutes(1));
        assertEquals(List.of(), bench.sent);

        bench.replica().peersChanged(Map.of(ME, "me", B, "b, wiped", C, "c again"), () -> {});
        bench.run();
        assertEquals(1, answers(bench, C, true));
        assertTrue(isToldTheCommit(bench));
    }

    @Test
    void aLeaderResignsWhenOnlyBlankFollowersCouldConfirmIt() {
        Bench bench = leading(Map.of(ME, "me", B, "b, wiped", C, "c, wiped"));
        answers(bench, B, false);
        assertTrue(bench.replica().leads());

        answers(bench, C, false);

        assertFalse(bench.replica().leads());
    }

    /** Of two, the leader alone is one of every majority. */
    @Test
    void ofTwoVotersItCountsAgainOnceItHasWhatIsCommitted() {
        Bench bench = new Bench(Map.of(), ME, B);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.lead().arrives(B, new RaftMessage.AppendAck(TERM, 1, 1, true)).run();
        assertEquals(1, bench.replica().status().commitIndex());
        bench.replica().peersChanged(Map.of(ME, "me", B, "b, wiped"), () -> {});
        bench.run();
        bench.arrives(
                        B,
                        new RaftMessage.AppendNack(
                                TERM, appendsTo(bench, B).getLast().seq(), 0))
                .run();
        bench.arrives(
                        B,
                        new RaftMessage.AppendAck(
                                TERM, appendsTo(bench, B).getLast().seq(), 0, false))
                .run();
        RaftMessage.AppendEntries entries = appendsTo(bench, B).getLast();
        assertEquals(1, entries.count());
        assertEquals(1, entries.commit(), "what it must have to count again");

        Proposal proposal = bench.propose("x");
        bench.run();
        assertFalse(proposal.committed().isDone());
        bench.arrives(
                        B,
                        new RaftMessage.AppendAck(
                                TERM, appendsTo(bench, B).getLast().seq(), 2, true))
                .run();
        assertTrue(proposal.committed().isDone());
    }

    @Test
    void aLostQuestionToTheOthersIsRepeated() {
        Bench bench = leading(Map.of(ME, "me", B, "b, wiped", C, "c"));
        answers(bench, B, false);
        assertEquals(1, appendsTo(bench, C).size());
        bench.sent.clear();
        bench.pass(Duration.ofMillis(300));
        assertEquals(1, answers(bench, C, true));
        assertTrue(isToldTheCommit(bench));
        bench.pass(Duration.ofSeconds(1));
        bench.sent.clear();
        bench.pass(Duration.ofMinutes(1));
        assertEquals(List.of(), bench.sent);
    }
}
