package io.gokafka.fuzz;

import org.jspecify.annotations.Nullable;

/** What a parser has made of one input. */
sealed interface Verdict {
    record Accepted() implements Verdict {}

    /** {@code place} tells refusals apart by where they were thrown. */
    record Refused(String place) implements Verdict {}

    /** {@code kind} is the same for all inputs that show the same fault. */
    record Fault(String kind, String detail, @Nullable Throwable thrown) implements Verdict {}
}
