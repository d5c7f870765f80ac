package io.gokafka.api.request;

import java.util.Optional;

/**
 * Changes the compatibility level and normalization setting of a subject or of the registry. The subject need not exist. Fails with {@code
 * SCHEMA_CHANGE_NOT_PERMITTED} in a read-only mode.
 *
 * @param subject a subject, or {@link SchemaSettings#REGISTRY}
 * @param compatibility the new level; empty leaves it unchanged
 * @param normalize the new value; empty leaves it unchanged
 * @param reset whether to remove both settings first
 */
public record AlterSchemaConfig(
        String subject, Optional<CompatibilityLevel> compatibility, Optional<Boolean> normalize, boolean reset)
        implements Request<AlterSchemaConfig.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The settings before the change. */
    public record Result(SchemaSettings before) implements Response {}
}
