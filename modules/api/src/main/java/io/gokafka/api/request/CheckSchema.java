package io.gokafka.api.request;

import java.util.List;

/**
 * Tells whether a schema is compatible at the subject's level. Changes nothing. Fails with {@code INVALID_SCHEMA}, and with
 * {@code UNKNOWN_SUBJECT} or {@code UNKNOWN_SCHEMA_VERSION} when a version's number is given that does not exist.
 *
 * @param version the one version to compare with, or {@link SchemaVersion#LATEST}; 0 for the versions that a registration is compared with
 * @param normalize as in {@link RegisterSchema}
 */
public record CheckSchema(String subject, SchemaDefinition schema, int version, boolean normalize)
        implements Request<CheckSchema.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The verdict.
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
