package io.gokafka.api.request;

/**
 * One reason why a new schema is incompatible with a version of its subject.
 *
 * @param version the conflicting version
 * @param backward true if the new schema cannot read that version's data; false if that version cannot read the new schema's data
 * @param place the field or path in the schema; empty for the whole schema
 * @param rule an uppercase, machine-readable code
 * @param message a human-readable description of the problem
 * @param remedy a human-readable suggestion of what would be compatible; may be empty
 */
public record SchemaConflict(int version, boolean backward, String place, String rule, String message, String remedy) {
    /** The whole conflict as one human-readable line. */
    public String explanation() {
        return (backward
                        ? "the new schema cannot read data written with version " + version
                        : "version " + version + " cannot read data written with the new schema")
                + (place.isEmpty() ? "" : ", at " + place) + ": " + message + " [" + rule + "]"
                + (remedy.isEmpty() ? "" : ". To make it compatible, " + remedy) + ".";
    }
}
