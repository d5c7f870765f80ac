package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.invariant.Violation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ForkedRunsTest {
    /** Breaks a rule in its first run only. */
    enum Flaky implements Supplier<Runs> {
        ONCE;

        @Override
        public Runs get() {
            return new Runs() {
                private int count;

                @Override
                public Simulation.Result run(long seed, Engine engine) {
                    if (++count == 1) {
                        throw new Violation("seed " + seed + " has lost a record");
                    }
                    return new Simulation.Result(seed, count, 0);
                }

                @Override
                public String trace() {
                    return "run " + count;
                }
            };
        }
    }

    @Test
    void aViolationIsReportedAndItsSeedIsNotRunAgain() {
        try (ForkedRuns runs = new ForkedRuns(Flaky.ONCE)) {
            Violation violation = assertThrows(Violation.class, () -> runs.run(7));

            assertTrue(String.valueOf(violation.getMessage()).startsWith("seed 7 has lost a record\n"));
            assertEquals("run 1", runs.trace());
            assertEquals(new Simulation.Result(8, 2, 0), runs.run(8));
        }
    }

    @Test
    @Tag("long")
    void aSeedIsTheSameRunInTwoProcessesAtOnce() {
        try (ForkedRuns one = new ForkedRuns(Main.Kind.WHOLE_BROKERS);
                ForkedRuns other = new ForkedRuns(Main.Kind.WHOLE_BROKERS)) {
            var forwards = CompletableFuture.supplyAsync(() -> List.of(one.run(1), one.run(2)));
            var backwards = List.of(other.run(2), other.run(1));

            assertEquals(forwards.join(), backwards.reversed());
        }
    }
}
