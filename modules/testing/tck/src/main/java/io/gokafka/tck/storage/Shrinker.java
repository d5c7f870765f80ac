package io.gokafka.tck.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Shrinks a failing run by removing steps, from half of them down to single ones, and then simplifying the rest (Zeller and Hildebrandt,
 * "Simplifying and isolating failure-inducing input", 2002). Deterministic, and not thread-safe.
 */
final class Shrinker {
    private final Predicate<List<Step>> fails;
    private int triesLeft;
    private List<Step> least;

    private Shrinker(List<Step> failing, Predicate<List<Step>> fails, int tries) {
        this.least = failing;
        this.fails = fails;
        this.triesLeft = tries;
    }

    /**
     * Returns a failing run from which no step can be removed, unless it ran out of tries.
     *
     * @param failing a run that fails
     * @param fails tests whether a run fails
     * @param tries the maximum number of runs to try
     */
    static List<Step> shrink(List<Step> failing, Predicate<List<Step>> fails, int tries) {
        Shrinker shrinker = new Shrinker(failing, fails, tries);
        boolean less = true;
        while (less) {
            List<Step> before = shrinker.least;
            shrinker.removeSteps();
            shrinker.simplifySteps();
            less = !shrinker.least.equals(before); // simpler steps may allow removing more
        }
        return shrinker.least;
    }

    private void removeSteps() {
        for (int size = Math.max(1, least.size() / 2); size > 0; size /= 2) {
            // Start at the end, where the cause of a failure usually is.
            for (int from = least.size() - size; from >= 0; from -= size) {
                List<Step> fewer = new ArrayList<>(least);
                fewer.subList(from, from + size).clear();
                take(fewer);
            }
        }
    }

    private void simplifySteps() {
        for (int i = 0; i < least.size(); ) {
            int at = i;
            Optional<Step> simpler =
                    least.get(i).simpler().filter(step -> take(with(at, step))).findFirst();
            i += simpler.isPresent() ? 0 : 1;
        }
    }

    private List<Step> with(int place, Step step) {
        List<Step> other = new ArrayList<>(least);
        other.set(place, step);
        return other;
    }

    private boolean take(List<Step> candidate) {
        if (triesLeft-- <= 0 || candidate.isEmpty() || !fails.test(candidate)) {
            return false;
        }
        least = List.copyOf(candidate);
        return true;
    }
}
