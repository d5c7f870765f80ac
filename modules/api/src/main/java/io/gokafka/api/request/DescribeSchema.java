package io.gokafka.api.request;

import io.gokafka.api.schema.SchemaKey;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Gets a schema by ID or GUID. Neither is ever reassigned, so clients may cache the schema. Fails with {@code UNKNOWN_SCHEMA} only after
 * the registry's leader has confirmed that it does not exist.
 *
 * @param id 0 if a GUID is given
 * @param guid identifies the schema instead of the ID
 */
public record DescribeSchema(int id, Detail detail, Optional<UUID> guid) implements Request<DescribeSchema.Result> {
    /** Looks up a schema by ID. */
    public DescribeSchema(int id, Detail detail) {
        this(id, detail, Optional.empty());
    }

    /** Looks up the schema that a record refers to. */
    public DescribeSchema(SchemaKey key, Detail detail) {
        this(key.id(), detail, key.guid());
    }

    /** Looks up a schema by ID, with {@link Detail#SCHEMA}. */
    public DescribeSchema(int id) {
        this(id, Detail.SCHEMA);
    }

    /** The ID or the GUID. */
    public SchemaKey key() {
        return guid.map(SchemaKey::of).orElseGet(() -> SchemaKey.of(id));
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** How much to return. */
    public enum Detail {
        /** The schema and its dependencies. A broker that knows the ID responds without contacting the leader. */
        SCHEMA,
        /** Adds the versions that the responding broker knows of, which may lack the latest changes. */
        KNOWN_VERSIONS,
        /** Adds the versions, as confirmed by the registry's leader. */
        CONFIRMED_VERSIONS
    }

    /**
     * The schema.
     *
     * @param id its ID. If an import gave the GUID several IDs, this is the lowest, and the versions cover all of them
     * @param dependencies the schemas that it references directly or indirectly, each listed after its own references
     * @param versions the versions with this ID, including soft-deleted ones, but excluding subjects that the client may not read
     * @param guid its GUID
     */
    public record Result(
            int id,
            SchemaDefinition schema,
            List<SchemaDependency> dependencies,
            List<SchemaVersion> versions,
            Optional<UUID> guid)
            implements Response {
        public Result {
            dependencies = List.copyOf(dependencies);
            versions = List.copyOf(versions);
        }

        /** A copy with different versions. */
        public Result withVersions(List<SchemaVersion> others) {
            return new Result(id, schema, dependencies, others, guid);
        }
    }
}
