package io.gokafka.api.request;

import java.util.List;

/**
 * Gets a schema by its id. An id never changes its meaning, so a client may keep the schema. Fails with {@code UNKNOWN_SCHEMA} only when
 * the registry's leader has confirmed that the id does not exist.
 */
public record DescribeSchema(int id, Detail detail) implements Request<DescribeSchema.Result> {
    /** Asks for {@link Detail#SCHEMA}. */
    public DescribeSchema(int id) {
        this(id, Detail.SCHEMA);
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
     * @param dependencies the directly and indirectly referenced schemas; each schema follows its own references
     * @param versions the versions that have this id, also softly deleted ones; without the subjects that the client may not read
     */
    public record Result(
            int id, SchemaDefinition schema, List<SchemaDependency> dependencies, List<SchemaVersion> versions)
            implements Response {
        public Result {
            dependencies = List.copyOf(dependencies);
            versions = List.copyOf(versions);
        }
    }
}
