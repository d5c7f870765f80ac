package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.invariant.Violation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dlinks.seeds=N} runs more seeds. A failure names the seed, and has the run's last events. */
@Tag("ci")
@Tag("repeated")
class LinkRunTest {
    private static final int SEEDS = Integer.getInteger("links.seeds", 8);

    @Test
    void aCopyHasTheOffsetsOfItsSourceWhateverGoesWrong() {
        Runs runs = Runs.ofLinks();
        long copied = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                copied += runs.run(seed).committed();
            } catch (Violation e) {
                throw new AssertionError(e.getMessage() + '\n' + runs.trace(), e);
            }
        }
        assertTrue(copied > 20L * SEEDS, "batches are copied: " + copied);
    }
}
