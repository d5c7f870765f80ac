package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaSettings;
import java.util.List;

/** A change of the registry. A snapshot is a list of the same records. {@link SchemaCodec} has their bytes. */
public sealed interface SchemaRecord {
    /** An id gets its meaning. A version with the id follows in the same batch. */
    record SchemaAdded(int id, SchemaContent content) implements SchemaRecord {}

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
