package io.gokafka.api.request;

import java.util.List;

/**
 * Lists the versions of one subject, without their texts. Fails with {@code UNKNOWN_SUBJECT}.
 *
 * @param includeDeleted whether to include soft-deleted versions
 */
public record ListSchemaVersions(String subject, boolean includeDeleted) implements Request<ListSchemaVersions.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The versions, in ascending order. */
    public record Result(List<SchemaVersion> versions) implements Response {
        public Result {
            versions = List.copyOf(versions);
        }
    }
}
