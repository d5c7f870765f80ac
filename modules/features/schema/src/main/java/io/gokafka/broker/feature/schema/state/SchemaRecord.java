package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaSettings;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A change of the registry. A snapshot is a list of the same records. {@link SchemaCodec} has their bytes. */
public sealed interface SchemaRecord {
    /**
     * An id gets its meaning. A version with the id follows in the same batch.
     *
     * @param guid empty for the derived GUID of a schema without metadata, which needs no feature level
     */
    record SchemaAdded(int id, SchemaContent content, Optional<UUID> guid) implements SchemaRecord {}

    /** An import brings the GUID and the metadata of a schema that was added without both. The derived GUID stays valid. */
    record GuidImported(int id, UUID guid, SchemaMetadata metadata) implements SchemaRecord {}

    /** In a snapshot, behind {@link IdRetired}: the stored GUID of that id. */
    record GuidRetired(int id, UUID guid) implements SchemaRecord {}

    /**
     * A subject gets a version.
     *
     * @param registeredAt in milliseconds since 1970
     */
    record VersionAdded(String subject, int version, int id, long registeredAt) implements SchemaRecord {}

    /** Versions are deleted. A schema goes with the permanent deletion of its last version. */
    record VersionsDeleted(String subject, List<Integer> versions, boolean permanent) implements SchemaRecord {}

    /** A subject, or the registry, has these settings from now on. */
    record SettingsChanged(String subject, SchemaSettings settings) implements SchemaRecord {}

    /**
     * The counters of ids move on.
     *
     * @param lastId new ids are higher
     * @param recoveries for how many recoveries of the cluster ids were skipped
     * @param forgottenUpTo a missing id up to this one may have had a meaning
     */
    record IdsUsed(int lastId, int recoveries, int forgottenUpTo) implements SchemaRecord {}

    /** In a snapshot: the meaning of an id whose schema was deleted permanently. */
    record IdRetired(int id, String meaning) implements SchemaRecord {}

    /** In a snapshot: new versions of the subject are higher than this one, which may be gone. */
    record VersionUsed(String subject, int version) implements SchemaRecord {}
}
