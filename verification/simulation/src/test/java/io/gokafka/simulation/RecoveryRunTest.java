package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.invariant.Violation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Drecovery.seeds=N} runs more seeds. A failure names the seed, and has the run's last events. */
@Tag("ci")
@Tag("repeated")
class RecoveryRunTest {
    private static final int SEEDS = Integer.getInteger("recovery.seeds", 8);

    @Test
    void survivorsGoOnAndLostBrokersAreFenced() {
        Runs runs = Runs.ofRecoveries();
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                assertTrue(runs.run(seed).committed() > 0, "seed " + seed + " commits transactions");
            } catch (Violation e) {
                throw new AssertionError(e.getMessage() + '\n' + runs.trace(), e);
            }
        }
    }
}
