package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.invariant.Violation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dschemas.seeds=N} runs more seeds. A failure names the seed, and has the run's last events. */
@Tag("ci")
class SchemaRunTest {
    private static final int SEEDS = Integer.getInteger("schemas.seeds", 4);

    @Test
    void anIdHasOneMeaningAndNoAnsweredRegistrationIsLost() {
        Runs runs = Runs.ofSchemas();
        long answered = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                answered += runs.run(seed).committed();
            } catch (Violation e) {
                throw new AssertionError(e.getMessage() + '\n' + runs.trace(), e);
            }
        }
        assertTrue(answered > 10L * SEEDS, "registrations are answered: " + answered);
    }
}
