package io.gokafka.raft.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.raft.message.RaftMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The timers of an election end with it, and begin again with the next. */
class ElectionTimersTest {
    private final Bench bench = Bench.voter().open().peers(Bench.B, Bench.C).pass(Duration.ofMillis(150));

    private void follow() {
        assertFalse(bench.take(RaftMessage.VoteRequest.class).isEmpty(), "an election is under way");
        bench.arrives(Bench.B, new RaftMessage.AppendEntries(2, 1, 0, 0, 0, 0, false))
                .run();
    }

    @Test
    void noTimerWakesAGroupThatHasFoundItsLeader() {
        follow();
        bench.woken = 0;
        assertEquals(0, bench.pass(Duration.ofMinutes(1)).woken);
    }

    @Test
    void aLeaderThatIsLostAtOnceIsLookedForAgainAndAgain() {
        follow();
        bench.peers(Bench.C).run().take(RaftMessage.VoteRequest.class);
        for (int round = 0; round < 3; round++) {
            assertFalse(bench.pass(Duration.ofSeconds(10))
                    .take(RaftMessage.VoteRequest.class)
                    .isEmpty());
        }
    }
}
