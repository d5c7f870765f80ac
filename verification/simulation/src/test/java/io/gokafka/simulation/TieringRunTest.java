package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.invariant.Violation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dtiering.seeds=N} runs more seeds. A failure names the seed, and has the run's last events. */
@Tag("ci")
class TieringRunTest {
    private static final int SEEDS = Integer.getInteger("tiering.seeds", 5);

    @Test
    void noListedObjectIsMissingAndNoUnlistedObjectStays() {
        Runs runs = Runs.ofTiering();
        long tieredReads = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                tieredReads += runs.run(seed).committed();
            } catch (Violation e) {
                throw new AssertionError(e.getMessage() + '\n' + runs.trace(), e);
            }
        }
        assertTrue(tieredReads > SEEDS, "records are read from the store: " + tieredReads);
    }
}
