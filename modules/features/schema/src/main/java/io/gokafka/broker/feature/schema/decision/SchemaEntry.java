package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.SchemaRecord;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The schema that a new version points to.
 *
 * @param schema as it is stored once the records are replayed
 * @param records the records that add the schema or its GUID; empty if the registry has both
 * @param bytes how much the records count against the registry's limit
 */
record SchemaEntry(int id, SchemaDefinition schema, UUID guid, List<SchemaRecord> records, long bytes) {

    static SchemaEntry of(StoredSchema stored) {
        return new SchemaEntry(stored.id(), stored.definition(), stored.guid(), List.of(), 0);
    }

    /**
     * A schema for an unused ID.
     *
     * @param given the GUID from an import
     */
    static SchemaEntry added(SchemasState state, int id, SchemaContent content, Optional<UUID> given) {
        UUID derived = content.derivedGuid();
        UUID guid = given.orElse(derived);
        checkUnused(state, guid, content);
        Optional<UUID> stored = Optional.of(guid)
                .filter(_ -> !guid.equals(derived) || !content.metadata().isEmpty());
        int dependencies = state.ids()
                .dependencies(content.definition().references(), content.referenceIds())
                .size();
        return new SchemaEntry(
                id,
                content.definition(),
                guid,
                List.of(new SchemaRecord.SchemaAdded(id, content, stored)),
                StoredSchema.bytesOf(content.definition(), dependencies));
    }

    /** A stored schema that is imported again. If an earlier import omitted the GUID and metadata, both are added. */
    static SchemaEntry importedAgain(
            SchemasState state, StoredSchema stored, SchemaMetadata metadata, Optional<UUID> given) {
        boolean hasMetadata =
                metadata.isEmpty() || metadata.equals(stored.content().metadata());
        if (hasMetadata && given.stream().allMatch(guid -> stored.guids().anyMatch(guid::equals))) {
            return of(stored);
        }
        if (stored.storedGuid().isPresent()) {
            throw Registration.notPermitted("schema ID " + stored.id() + " already has "
                    + (hasMetadata ? "GUID " + stored.guid() : "different metadata")
                    + " in this registry, and IDs cannot be reused");
        }
        SchemaContent content = stored.content().withMetadata(metadata);
        UUID guid = given.orElseGet(content::derivedGuid);
        checkUnused(state, guid, content);
        return new SchemaEntry(
                stored.id(),
                content.definition(),
                guid,
                List.of(new SchemaRecord.GuidImported(stored.id(), guid, metadata)),
                StoredSchema.bytesOf(metadata));
    }

    private static void checkUnused(SchemasState state, UUID guid, SchemaContent content) {
        state.ids().otherUseOf(guid, content).ifPresent(other -> {
            throw Registration.notPermitted("GUID " + guid + " belongs to another schema, which has or had ID " + other
                    + ", and GUIDs cannot be reused");
        });
    }

    /** The response to a registration that has this schema as a version. */
    RegisterSchema.Result asResult(String subject, int version, boolean deleted, long registeredAt, boolean created) {
        return new RegisterSchema.Result(
                new SchemaVersion(subject, version, id, schema.type(), deleted, registeredAt, Optional.of(guid)),
                schema,
                created);
    }
}
