package io.gokafka.api.schema;

/**
 * One reason why a new schema is incompatible with an earlier version. The registry adds the number of that version.
 *
 * @param path the field, such as {@code Order.items[].price}; never empty
 * @param rule the violated rule, such as {@code READER_FIELD_MISSING_DEFAULT_VALUE}; docs/reference/schema-compatibility.md lists the rules
 * @param problem what is wrong, as a sentence without a period
 * @param remedy what would be compatible, as a sentence without a period
 */
public record Incompatibility(String path, String rule, String problem, String remedy) {
    /** The incompatibility between two schemas of different formats. */
    public static Incompatibility otherFormat(ParsedSchema schema, ParsedSchema earlier) {
        return new Incompatibility(
                "(schema)",
                "SCHEMA_TYPE_CHANGED",
                "the new schema is of type " + schema.format() + ", but the earlier one is " + earlier.format(),
                "keep the type " + earlier.format() + ", or use another subject");
    }

    /** All parts in one line: {@code PATH: PROBLEM (RULE). To be compatible, REMEDY.} */
    public String message() {
        return path + ": " + problem + " (" + rule + "). To make it compatible, " + remedy + ".";
    }
}
