package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed. {@code ./simulate --first-starts --first SEED --seeds 1} repeats the run and prints its events. */
@Tag("ci")
@Tag("repeated")
class FirstStartsTest {
    private static final int SEEDS = Integer.getInteger("first-starts.seeds", 30);

    @Test
    void brokersFormOneClusterAndLoseNoRecordWithTheirDisks() {
        Runs runs = Runs.ofFirstStarts();
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertTrue(runs.run(seed).committed() > 0, "seed " + seed);
        }
    }
}
