package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed. {@code ./simulate --downtime --first SEED --seeds 1} repeats the run and prints its events. */
@Tag("ci")
class DowntimeRunTest {
    private static final int SEEDS = Integer.getInteger("downtime.seeds", 6);

    @Test
    void clientsAreServedWhileAFaultLasts() {
        Runs runs = Runs.ofDowntime();
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertTrue(runs.run(seed).committed() > 0, "seed " + seed + " has done no work");
        }
    }
}
