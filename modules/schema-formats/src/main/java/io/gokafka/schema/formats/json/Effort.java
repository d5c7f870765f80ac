package io.gokafka.schema.formats.json;

import com.google.re2j.Pattern;
import io.gokafka.api.schema.SchemaException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Bounds the work of validating values and of matching patterns, for one record or one comparison. For one thread. */
final class Effort {
    /** One step of the library can walk a whole value, as for {@code uniqueItems}, so the steps alone do not bound the time. */
    private static final Duration MAX_TIME = Duration.ofSeconds(10);

    /** RE2/J's work is at most the text's length times the program's size. */
    private static final int MATCHING_PER_STEP = 100;

    private final Map<String, Predicate<String>> compiled = new HashMap<>();
    private final long start = System.nanoTime();
    private final long maxSteps;
    private long steps;

    Effort(long maxSteps) {
        this.maxSteps = maxSteps;
    }

    /** Counts work, and throws {@link SchemaException.LimitExceeded} beyond the bound. */
    void step(long count) {
        steps += count;
        if (steps > maxSteps || System.nanoTime() - start > MAX_TIME.toNanos()) {
            throw new SchemaException.LimitExceeded("checking against the JSON Schema takes more than " + maxSteps
                    + " steps or " + MAX_TIME.toSeconds() + " seconds: use fewer alternatives and simpler patterns");
        }
    }

    /** Whether the expression occurs in the text. Throws {@link SchemaException.LimitExceeded} when that cannot be decided. */
    boolean finds(String regex, String text) {
        step(1);
        return compiled.computeIfAbsent(regex, this::compile).test(text);
    }

    private Predicate<String> compile(String regex) {
        step(regex.length());
        Pattern linear = Patterns.compile(regex).orElse(null);
        if (linear == null) {
            BacktrackingPattern backtracking = new BacktrackingPattern(regex);
            return text -> backtracking.finds(text, this);
        }
        step(10L * linear.programSize());
        return text -> {
            step((long) text.length() * linear.programSize() / MATCHING_PER_STEP);
            return linear.matcher(text).find();
        };
    }
}
