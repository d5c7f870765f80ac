package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed. {@code ./simulate --queues --first SEED --seeds 1} repeats the run and prints its events. */
@Tag("ci")
@Tag("repeated")
class QueueRunTest {
    private static final int SEEDS = Integer.getInteger("queues.seeds", 10);

    @Test
    void whateverGoesWrongEachRecordEndsAcceptedOrAsADeadLetter() {
        Runs runs = Runs.ofQueues(QueueMode.UNORDERED);
        long accepted = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            accepted += runs.run(seed).committed();
        }
        assertTrue(accepted > 20L * SEEDS, "records are accepted: " + accepted);
    }

    @Test
    void anOrderedQueueKeepsTheOrderOfEachKey() {
        long accepted = Runs.ofQueues(QueueMode.ORDERED).run(1).committed();
        assertTrue(accepted > 20, "records are accepted: " + accepted);
    }

    /** The run throws unless both rules are broken. */
    @Test
    void theUnorderedControlBreaksBothRulesOfKeys() {
        long accepted = Runs.ofQueues(QueueMode.CONTROL).run(2).committed();
        assertTrue(accepted > 20, "records are accepted: " + accepted);
    }
}
