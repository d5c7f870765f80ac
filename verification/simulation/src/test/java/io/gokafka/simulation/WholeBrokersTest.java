package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed. {@code ./simulate --first SEED --seeds 1} repeats the run and prints its events. */
@Tag("ci")
@Tag("repeated")
class WholeBrokersTest {
    private static final int SEEDS = Integer.getInteger("brokers.seeds", 60);
    private static final Runs RUNS = Runs.ofWholeBrokers();

    @Test
    void whateverGoesWrongEachRecordTakesEffectOnce() {
        long committed = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            committed += RUNS.run(seed).committed();
        }
        assertTrue(committed > 10L * SEEDS, "transactions are committed: " + committed);
    }

    /** A run must not depend on what static fields have kept from earlier runs, nor on identity hash codes. */
    @Test
    void aSeedIsTheSameRunInNewlyLoadedClasses() {
        Runs fresh = Runs.ofWholeBrokers();
        assertNotEquals(RUNS.run(1), RUNS.run(2));
        for (long seed = 4; seed >= 1; seed--) {
            assertEquals(RUNS.run(seed), fresh.run(seed));
            assertEquals(RUNS.trace(), fresh.trace());
        }
    }
}
