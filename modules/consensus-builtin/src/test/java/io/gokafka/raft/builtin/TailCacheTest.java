package io.gokafka.raft.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.CatchUpBudget;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader whose follower C does not answer, on a broker whose caches may take 100 kB. */
final class TailCacheTest {
    private static final String VALUE = "x".repeat(20_000);

    private final CatchUpBudget budget = new CatchUpBudget(CatchUpBudget.BYTES, 100_000);
    private final Bench bench = new Bench(Map.of("window", "256KiB"), Bench.ME, Bench.B, Bench.C).sharing(budget);

    private void lead() {
        bench.store.store(new Vote(1, Optional.of(Bench.B)));
        bench.lead()
                .arrives(Bench.B, Bench.ack(2, 1))
                .arrives(Bench.C, Bench.ack(2, 1))
                .run();
    }

    @Test
    void whatASlowFollowerLacksIsNotKeptBeyondTheBrokersBound() {
        lead();
        for (int index = 2; index <= 30; index++) {
            var _ = bench.propose(VALUE);
            bench.run().pass(Duration.ofMillis(250));
            long seq = bench.take(RaftMessage.AppendEntries.class).getLast().seq();
            bench.arrives(Bench.B, Bench.ack(seq, index)).run();
            assertEquals(index, bench.replica().status().commitIndex());
            assertFalse(budget.cachesTooMuch(), "at index " + index);
        }
    }

    @Test
    @Tag("slow")
    void aLeaderThatEndsGivesItsPartBack() {
        lead();
        for (int i = 0; i < 6; i++) {
            var _ = bench.propose(VALUE);
        }
        bench.run();
        assertTrue(budget.cachesTooMuch(), "what is not committed is kept");
        bench.close();
        assertFalse(budget.cachesTooMuch());
    }
}
