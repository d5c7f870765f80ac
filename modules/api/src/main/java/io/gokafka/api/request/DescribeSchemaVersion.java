package io.gokafka.api.request;

import java.util.List;

/**
 * Gets one version of a subject. Fails with {@code UNKNOWN_SUBJECT} or {@code UNKNOWN_SCHEMA_VERSION}.
 *
 * @param version from 1, or {@link SchemaVersion#LATEST}
 * @param includeDeleted whether softly deleted versions count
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
     * @param dependencies the directly and indirectly referenced schemas; each schema follows its own references
     * @param referencedBy the versions whose schemas reference this version, also softly deleted ones; without the subjects that the client
     *     may not describe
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
