package io.gokafka.api.request;

/**
 * Finds the version of a subject that has a schema. White space does not count. Fails with {@code UNKNOWN_SUBJECT}, {@code UNKNOWN_SCHEMA}
 * or {@code INVALID_SCHEMA}.
 *
 * @param normalize whether schemas count as equal when their normalized texts are equal
 * @param includeDeleted whether softly deleted versions count
 */
public record FindSchemaVersion(String subject, SchemaDefinition schema, boolean normalize, boolean includeDeleted)
        implements Request<FindSchemaVersion.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The version, and its schema as it is stored. */
    public record Result(SchemaVersion version, SchemaDefinition schema) implements Response {}
}
