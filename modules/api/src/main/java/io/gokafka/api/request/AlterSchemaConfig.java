package io.gokafka.api.request;

import java.util.Optional;

/**
 * Changes the compatibility level and the normalization of a subject or of the registry. The subject need not exist. Fails with
 * {@code SCHEMA_CHANGE_NOT_PERMITTED} in a read-only mode.
 *
 * @param subject a subject, or {@link SchemaSettings#REGISTRY}
 * @param compatibility the new level; empty leaves the level as it is
 * @param normalize the new value; empty leaves the value as it is
 * @param reset whether both settings are removed first
 */
public record AlterSchemaConfig(
        String subject, Optional<CompatibilityLevel> compatibility, Optional<Boolean> normalize, boolean reset)
        implements Request<AlterSchemaConfig.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** What was set before the change. */
    public record Result(SchemaSettings before) implements Response {}
}
