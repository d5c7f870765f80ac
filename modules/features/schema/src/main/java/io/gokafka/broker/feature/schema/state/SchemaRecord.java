package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaSettings;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A change to the registry. A snapshot is a list of the same records. {@link SchemaCodec} defines the format. */
public sealed interface SchemaRecord {
    /**
     * Gives an ID its meaning. A version with the ID follows in the same batch.
     *
     * @param guid empty for the derived GUID of a schema without metadata
     */
    record SchemaAdded(int id, SchemaContent content, Optional<UUID> guid) implements SchemaRecord {}

    /** Adds an imported GUID and metadata to a schema that has neither. The derived GUID stays valid. */
    record GuidImported(int id, UUID guid, SchemaMetadata metadata) implements SchemaRecord {}

    /** In a snapshot, after {@link IdRetired}: that ID's stored GUID. */
    record GuidRetired(int id, UUID guid) implements SchemaRecord {}

    /**
     * Adds a version to a subject.
     *
     * @param registeredAt in epoch milliseconds
     */
    record VersionAdded(String subject, int version, int id, long registeredAt) implements SchemaRecord {}

    /** Deletes versions. A schema is removed when its last version is permanently deleted. */
    record VersionsDeleted(String subject, List<Integer> versions, boolean permanent) implements SchemaRecord {}

    /** Replaces the settings of a subject or of the registry. */
    record SettingsChanged(String subject, SchemaSettings settings) implements SchemaRecord {}

    /**
     * Advances the ID counters.
     *
     * @param lastId new IDs are higher than this
     * @param recoveries the number of cluster recoveries for which IDs have been skipped
     * @param forgottenUpTo a missing ID up to this one may once have had a meaning
     */
    record IdsUsed(int lastId, int recoveries, int forgottenUpTo) implements SchemaRecord {}

    /** In a snapshot: the meaning of an ID whose schema was deleted permanently. */
    record IdRetired(int id, String meaning) implements SchemaRecord {}

    /** In a snapshot: new versions of the subject are higher than this one, which may be gone. */
    record VersionUsed(String subject, int version) implements SchemaRecord {}
}
