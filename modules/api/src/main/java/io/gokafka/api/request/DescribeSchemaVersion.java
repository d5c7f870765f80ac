package io.gokafka.api.request;

import java.util.List;

/**
 * Gets one version of a subject. Fails with {@code UNKNOWN_SUBJECT} or {@code UNKNOWN_SCHEMA_VERSION}.
 *
 * @param version 1 or more, or {@link SchemaVersion#LATEST}
 * @param includeDeleted whether to include soft-deleted versions
 */
public record DescribeSchemaVersion(String subject, int version, boolean includeDeleted)
        implements Request<DescribeSchemaVersion.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The version.
     *
     * @param dependencies the schemas that it references directly or indirectly, each listed after its own references
     * @param referencedBy the versions whose schemas reference this version, including soft-deleted ones, but excluding subjects that the
     *     client may not describe
     */
    public record Result(
            SchemaVersion version,
            SchemaDefinition schema,
            List<SchemaDependency> dependencies,
            List<SchemaVersion> referencedBy)
            implements Response {
        public Result {
            dependencies = List.copyOf(dependencies);
            referencedBy = List.copyOf(referencedBy);
        }
    }
}
