package io.gokafka.schema.formats.json;

import com.google.re2j.Pattern;
import io.gokafka.api.schema.SchemaException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Bounds the work of validating values and of matching patterns, for one record or one comparison. For one thread. */
final class Effort {
    /** One step of the library can walk a whole value, as for {@code uniqueItems}, so the steps alone do not bound the time. */
    private static final Duration MAX_TIME = Duration.ofSeconds(10);

    /** RE2/J's work is at most the text's length times the program's size. */
    private static final int MATCHING_PER_STEP = 100;

    private final Map<String, Optional<Pattern>> compiled = new HashMap<>();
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

    /** Whether the expression occurs in the text; empty when the expression cannot be run. */
    Optional<Boolean> finds(String regex, String text) {
        Optional<Pattern> pattern = compiled.computeIfAbsent(regex, this::compile);
        step(1 + (long) text.length() * pattern.map(Pattern::programSize).orElse(0) / MATCHING_PER_STEP);
        return pattern.map(found -> found.matcher(text).find());
    }

    private Optional<Pattern> compile(String regex) {
        Optional<Pattern> pattern = Patterns.compile(regex);
        step(regex.length() + 10L * pattern.map(Pattern::programSize).orElse(0));
        return pattern;
    }
}
