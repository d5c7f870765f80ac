package io.gokafka.api.request;

import java.util.List;

/**
 * Checks a schema against the subject's compatibility level without registering it. Fails with {@code INVALID_SCHEMA}, or with {@code
 * UNKNOWN_SUBJECT} or {@code UNKNOWN_SCHEMA_VERSION} if the given version does not exist.
 *
 * @param version the single version to compare with, or {@link SchemaVersion#LATEST}; 0 for the versions that a registration would be
 *     compared with
 * @param normalize as in {@link RegisterSchema}
 */
public record CheckSchema(String subject, SchemaDefinition schema, int version, boolean normalize)
        implements Request<CheckSchema.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The outcome of the check.
     *
     * @param level the level in effect
     * @param conflicts empty when the schema is compatible; the newest version's conflicts come first
     */
    public record Result(CompatibilityLevel level, List<SchemaConflict> conflicts) implements Response {
        public Result {
            conflicts = List.copyOf(conflicts);
        }
    }
}
