package io.gokafka.tck.storage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A storage behaves like a plain list of entries for any sequence of operations. A failure reports the seed and the shortest sequence of
 * steps that shows it.
 */
public interface RandomRules extends HasStorage {
    /** System property with the steps of a failure, to run only those. */
    String STEPS = "tck.steps";

    /** System property with the number of runs with fixed seeds; 6 by default. */
    String RUNS = "tck.runs";

    /** Searches with new seeds, so a failure need not come from the last change. */
    @Test
    @Tag("long")
    default void randomOperationsGiveWhatTheModelGives() {
        if (replaysSteps()) {
            return;
        }
        for (int round = 0; round < 20; round++) {
            RandomOperations.check(world(), System.nanoTime(), 150);
        }
    }

    @Test
    default void theSameOperationsOnEveryRunGiveWhatTheModelGives() {
        if (replaysSteps()) {
            return;
        }
        int runs = Integer.getInteger(RUNS, 6);
        for (int seed = 1; seed <= runs; seed++) {
            RandomOperations.check(world(), seed, 150);
        }
    }

    /** Runs the steps in {@link #STEPS}, and returns whether that property is set. */
    private boolean replaysSteps() {
        String steps = System.getProperty(STEPS);
        if (steps != null) {
            RandomOperations.replay(world(), Step.parse(steps));
        }
        return steps != null;
    }
}
