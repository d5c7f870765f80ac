package io.gokafka.api.request;

/**
 * Finds the version of a subject that matches a schema, ignoring whitespace. Fails with {@code UNKNOWN_SUBJECT}, {@code UNKNOWN_SCHEMA} or
 * {@code INVALID_SCHEMA}.
 *
 * @param normalize whether to compare the normalized texts
 * @param includeDeleted whether to include soft-deleted versions
 */
public record FindSchemaVersion(String subject, SchemaDefinition schema, boolean normalize, boolean includeDeleted)
        implements Request<FindSchemaVersion.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The version and its stored schema. */
    public record Result(SchemaVersion version, SchemaDefinition schema) implements Response {}
}
