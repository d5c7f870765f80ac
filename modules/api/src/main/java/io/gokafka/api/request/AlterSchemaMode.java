package io.gokafka.api.request;

import java.util.Optional;

/**
 * Changes the mode of a subject or of the registry. The subject need not exist. Fails with {@code SCHEMA_CHANGE_NOT_PERMITTED} on a switch
 * to {@link SchemaMode#IMPORT} if schemas already exist.
 *
 * @param subject a subject, or {@link SchemaSettings#REGISTRY}
 * @param mode the new mode; empty removes the setting
 * @param force whether to allow {@link SchemaMode#IMPORT} even if schemas already exist
 */
public record AlterSchemaMode(String subject, Optional<SchemaMode> mode, boolean force)
        implements Request<AlterSchemaMode.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The settings before the change. */
    public record Result(SchemaSettings before) implements Response {}
}
