package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * Adds a schema to a subject as its next version. A schema that the subject has already changes nothing, so the request can be repeated.
 * The answer comes when a majority of the registry's replicas has the version on disk.
 *
 * <p>Fails with {@code INVALID_SUBJECT}, {@code INVALID_SCHEMA}, {@code INCOMPATIBLE_SCHEMA} or {@code SCHEMA_CHANGE_NOT_PERMITTED}.
 *
 * @param normalize whether the normalized text is stored
 * @param id in mode {@link SchemaMode#IMPORT}, the schema's id; else 0
 * @param version in mode {@link SchemaMode#IMPORT}, the version; 0 for the next one
 * @param guid with an id, the schema's GUID; empty for {@link SchemaDefinition#derivedGuid}. Ignored without an id. A GUID or metadata
 *     needs feature level 13, and fails with {@code UNSUPPORTED} below that level
 */
public record RegisterSchema(
        String subject, SchemaDefinition schema, boolean normalize, int id, int version, Optional<UUID> guid)
        implements Request<RegisterSchema.Result> {
    /** Lets the registry choose the GUID. */
    public RegisterSchema(String subject, SchemaDefinition schema, boolean normalize, int id, int version) {
        this(subject, schema, normalize, id, version, Optional.empty());
    }

    /** Lets the registry choose the id and the version. */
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
     * @param schema as it is stored
     * @param created false when the subject had the schema already
     */
    public record Result(SchemaVersion version, SchemaDefinition schema, boolean created) implements Response {}
}
