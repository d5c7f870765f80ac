package io.gokafka.api.request;

import io.gokafka.api.schema.SchemaKey;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Gets a schema by its id or its GUID. Neither ever changes its meaning, so a client may keep the schema. Fails with
 * {@code UNKNOWN_SCHEMA} only when the registry's leader has confirmed that the schema does not exist. Below feature level 13, an unknown
 * GUID fails with {@code UNSUPPORTED}.
 *
 * @param id 0 when a GUID is given
 * @param guid names the schema in the place of the id
 */
public record DescribeSchema(int id, Detail detail, Optional<UUID> guid) implements Request<DescribeSchema.Result> {
    /** Asks by id. */
    public DescribeSchema(int id, Detail detail) {
        this(id, detail, Optional.empty());
    }

    /** Asks for the schema that a record names. */
    public DescribeSchema(SchemaKey key, Detail detail) {
        this(key.id(), detail, key.guid());
    }

    /** Asks for {@link Detail#SCHEMA}. */
    public DescribeSchema(int id) {
        this(id, Detail.SCHEMA);
    }

    /** The id or the GUID. */
    public SchemaKey key() {
        return guid.map(SchemaKey::of).orElseGet(() -> SchemaKey.of(id));
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** How much is asked for. */
    public enum Detail {
        /** The schema and its dependencies. A broker that knows the id answers alone. */
        SCHEMA,
        /** Also the versions, as far as the answering broker knows them. The newest changes may be missing. */
        KNOWN_VERSIONS,
        /** Also the versions, as the registry's leader confirms them. */
        CONFIRMED_VERSIONS
    }

    /**
     * The schema.
     *
     * @param id for a GUID that an import has given several ids, the lowest id. The versions are then those of all these ids
     * @param dependencies the directly and indirectly referenced schemas; each schema follows its own references
     * @param versions the versions that have this id, also softly deleted ones; without the subjects that the client may not read
     * @param guid empty in the answer of a broker that knows no GUIDs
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

        /** A schema without a GUID. */
        public Result(
                int id, SchemaDefinition schema, List<SchemaDependency> dependencies, List<SchemaVersion> versions) {
            this(id, schema, dependencies, versions, Optional.empty());
        }

        /** This answer with other versions. */
        public Result withVersions(List<SchemaVersion> others) {
            return new Result(id, schema, dependencies, others, guid);
        }
    }
}
