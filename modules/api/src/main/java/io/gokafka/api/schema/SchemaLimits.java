package io.gokafka.api.schema;

import java.util.List;

/**
 * The limits that every format observes. Comparisons are limited by steps rather than time, so a busy broker gives the same result as an
 * idle one.
 */
public final class SchemaLimits {
    /** The maximum length of one schema's text, in characters. */
    public static final int MAX_TEXT_LENGTH = 1 << 20;

    /** The maximum number of references of a schema, including indirect ones. */
    public static final int MAX_REFERENCES = 200;

    /** The maximum combined length of a schema and all its references, in characters. */
    public static final int MAX_TOTAL_LENGTH = 4 << 20;

    /** The maximum nesting depth of a schema's text, of the types being compared, and of a record. */
    public static final int MAX_DEPTH = 200;

    /** The maximum number of steps in one comparison. A step examines one pair of types, fields or values. */
    public static final int MAX_STEPS = 1_000_000;

    /** The maximum number of reasons that one comparison returns. */
    public static final int MAX_INCOMPATIBILITIES = 50;

    /** The maximum length of a record to convert, in characters as JSON and in bytes as a payload. */
    public static final int MAX_RECORD_LENGTH = 16 << 20;

    /** The maximum number of values (numbers, strings, objects and so on) in a record to convert. */
    public static final int MAX_RECORD_VALUES = 500_000;

    private SchemaLimits() {}

    /**
     * Checks the lengths and the number of references. Each format calls this before parsing.
     *
     * @throws SchemaException.LimitExceeded with a message that names the limit
     */
    public static void checkSize(String text, List<ReferencedSchema> references) {
        check(text.length(), MAX_TEXT_LENGTH, "characters", "shorten the schema or split it using references");
        check(
                references.size(),
                MAX_REFERENCES,
                "direct and indirect references",
                "merge some of the referenced schemas");
        long total = text.length();
        for (ReferencedSchema reference : references) {
            total += reference.text().length();
        }
        check(total, MAX_TOTAL_LENGTH, "characters including its references", "reference fewer or shorter schemas");
    }

    private static void check(long count, int limit, String unit, String remedy) {
        if (count > limit) {
            throw new SchemaException.LimitExceeded(
                    "the schema has " + count + " " + unit + ", but at most " + limit + " are allowed: " + remedy);
        }
    }
}
