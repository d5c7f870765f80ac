package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * Registers a schema as a subject's next version. If the subject already has the schema, nothing changes, so the request is idempotent. The
 * response is sent once the version is durable on a majority of the registry's replicas.
 *
 * <p>Fails with {@code INVALID_SUBJECT}, {@code INVALID_SCHEMA}, {@code INCOMPATIBLE_SCHEMA} or {@code SCHEMA_CHANGE_NOT_PERMITTED}.
 *
 * @param normalize whether to store the normalized text
 * @param id in {@link SchemaMode#IMPORT} mode, the schema's ID; otherwise 0
 * @param version in {@link SchemaMode#IMPORT} mode, the version; 0 for the next one
 * @param guid the schema's GUID, or empty for {@link SchemaDefinition#derivedGuid}; ignored without an ID
 */
public record RegisterSchema(
        String subject, SchemaDefinition schema, boolean normalize, int id, int version, Optional<UUID> guid)
        implements Request<RegisterSchema.Result> {
    /** Lets the registry choose the GUID. */
    public RegisterSchema(String subject, SchemaDefinition schema, boolean normalize, int id, int version) {
        this(subject, schema, normalize, id, version, Optional.empty());
    }

    /** Lets the registry choose the ID and the version. */
    public RegisterSchema(String subject, SchemaDefinition schema) {
        this(subject, schema, false, 0, 0);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The version that has the schema.
     *
     * @param schema the schema as stored
     * @param created false if the subject already had the schema
     */
    public record Result(SchemaVersion version, SchemaDefinition schema, boolean created) implements Response {}
}
