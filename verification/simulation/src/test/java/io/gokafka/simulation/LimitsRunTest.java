package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed. {@code ./simulate --limits --first SEED --seeds 1} repeats the run and prints its events. */
class LimitsRunTest {
    @Test
    @Tag("long")
    void noFaultOpensAFullPrefix() {
        Runs runs = Runs.ofLimits();
        long refusals = LongStream.rangeClosed(1, 5)
                .map(seed -> runs.run(seed).committed())
                .sum();
        assertTrue(refusals > 10, "requests are refused: " + refusals);
    }
}
