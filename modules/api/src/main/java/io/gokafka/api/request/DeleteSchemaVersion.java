package io.gokafka.api.request;

/**
 * Deletes one version of a subject. Fails with {@code UNKNOWN_SUBJECT}, {@code UNKNOWN_SCHEMA_VERSION}, {@code SCHEMA_VERSION_SOFT_DELETED},
 * {@code SCHEMA_VERSION_NOT_SOFT_DELETED}, {@code SCHEMA_REFERENCED} or {@code SCHEMA_CHANGE_NOT_PERMITTED}.
 *
 * @param version from 1, or {@link SchemaVersion#LATEST}
 * @param permanent false: a soft deletion, after which the id can still be read. True: removes a softly deleted version for good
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
