package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ack;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.SpareFollowers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the follower that a commit does not need gets its entries. */
class SpareFollowersTest {
    private static final String FULL = "x".repeat(16 << 10);

    private final Bench bench = Bench.voter().notPrompt().log(1).lead();

    /** Both followers have taken entry 3, so each may be sent many at once. */
    @BeforeEach
    void followersKeepUp() {
        bench.arrives(B, ack(100, 2)).arrives(C, ack(100, 2)).run();
        propose("small", 1);
        bench.arrives(B, ack(101, 3))
                .pass(SpareFollowers.PERIOD)
                .arrives(C, ack(101, 3))
                .run()
                .pass(Duration.ofSeconds(1));
        bench.sent.clear();
    }

    private void propose(String value, int times) {
        for (int i = 0; i < times; i++) {
            bench.propose(value);
            bench.run();
        }
    }

    /** The messages with entries since the last call: to whom, and how many entries. */
    private List<String> sent() {
        List<String> all = bench.sent.stream()
                .filter(sent -> sent.payload().hasRemaining())
                .map(sent -> sent.to().value() + ((RaftMessage.AppendEntries) sent.message()).count())
                .toList();
        bench.sent.clear();
        return all;
    }

    @Test
    void fullBatchesGoToOneFollowerAtOnceAndToTheOtherTogetherAtTheEndOfThePeriod() {
        propose(FULL, 3);
        assertEquals(List.of("b1", "b1", "b1"), sent());
        bench.arrives(B, ack(110, 6)).run();
        assertEquals(6, bench.replica().status().commitIndex());
        assertEquals(List.of(), sent());

        bench.pass(SpareFollowers.PERIOD);

        assertEquals(List.of("c3"), sent());
    }

    @Test
    void whatHasGatheredIsBounded() {
        propose(FULL, 33);

        assertEquals(
                List.of("c32"), sent().stream().filter(to -> to.startsWith("c")).toList());
    }

    @Test
    void followerThatStallsIsOvertakenAndChangesPlaces() {
        propose(FULL, 1);
        bench.pass(SpareFollowers.PERIOD).arrives(C, ack(110, 4)).run();
        assertEquals(4, bench.replica().status().commitIndex());
        assertEquals(List.of("b1", "c1"), sent());

        propose(FULL, 1);

        assertEquals(List.of("c1"), sent());
    }

    @Test
    void spareFollowerIsFedAtOnceWhenTheOtherEnds() {
        propose(FULL, 2);
        bench.sent.clear();

        bench.arrives(B, new RaftMessage.Resign(Bench.TERM, true)).run();

        assertEquals(List.of("c2"), sent());
    }

    @Test
    void smallBatchesWaitForTheSpareFollowerToo() {
        propose("small", 2);
        assertEquals(List.of("b1", "b1"), sent());
        bench.pass(SpareFollowers.PERIOD);
        assertEquals(List.of("c2"), sent());
    }

    @Test
    void theFollowerThatAnswersSoonerIsPreferred() {
        propose("small", 1);
        bench.pass(Duration.ofMillis(20)).arrives(B, ack(110, 4)).run();
        bench.pass(Duration.ofMillis(1)).arrives(C, ack(110, 4)).run();
        assertEquals(List.of("b1", "c1"), sent());
        propose("small", 1);
        assertEquals(List.of("c1"), sent());
    }

    @Test
    void noFollowerIsSpareWhileTheLeadersDiskIsSlow() {
        bench.propose("small");
        bench.runOne().arrives(B, ack(110, 4)).sleep(Duration.ofMillis(20)).run();
        bench.arrives(C, ack(110, 4)).run().sent.clear();
        bench.propose("small");
        bench.runOne().sleep(Duration.ofMillis(40)).run();
        assertEquals(List.of("b1", "c1"), sent().stream().sorted().toList());
    }

    @Test
    void successorGetsAllAtOnce() {
        propose(FULL, 2);
        bench.sent.clear();

        var _ = bench.replica().transferLeadership(C);
        bench.run();

        assertEquals(List.of("c2"), sent());
    }

    @Test
    void whileNobodyWaitsForCommitsTheFirstBatchGoesAtOnceAndTheNextTogether() {
        bench.listener.waitForCommits(false);
        propose(FULL, 4);
        assertEquals(List.of("b1"), sent());

        bench.pass(Duration.ofMillis(10));
        assertEquals(List.of("b3"), sent());
    }

    @Test
    void batchWhoseCommitIsWaitedForTakesThoseBeforeItAlong() {
        bench.listener.waitForCommits(false);
        propose(FULL, 2);
        bench.listener.waitForCommits(true);
        propose(FULL, 1);
        assertEquals(List.of("b1", "b2"), sent());
    }

    @Test
    void smallBatchesAreNeverPaced() {
        bench.listener.waitForCommits(false);
        propose("small", 2);
        assertEquals(List.of("b1", "b1"), sent());
    }

    @Test
    void nothingIsHeldWhileTheBrokerWaitsForAllReplicas() {
        bench.listener.waitForMoreThanMajority();

        propose(FULL, 1);

        assertEquals(List.of("b1", "c1"), sent().stream().sorted().toList());
    }
}
