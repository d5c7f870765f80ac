package io.gokafka.api.request;

/**
 * Deletes one version of a subject. Fails with {@code UNKNOWN_SUBJECT}, {@code UNKNOWN_SCHEMA_VERSION}, {@code
 * SCHEMA_VERSION_SOFT_DELETED}, {@code SCHEMA_VERSION_NOT_SOFT_DELETED}, {@code SCHEMA_REFERENCED} or {@code SCHEMA_CHANGE_NOT_PERMITTED}.
 *
 * @param version 1 or more, or {@link SchemaVersion#LATEST}
 * @param permanent false for a soft delete, after which the schema can still be read by ID; true to permanently remove a soft-deleted
 *     version
 */
public record DeleteSchemaVersion(String subject, int version, boolean permanent)
        implements Request<DeleteSchemaVersion.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The version that was deleted. */
    public record Result(int version) implements Response {}
}
