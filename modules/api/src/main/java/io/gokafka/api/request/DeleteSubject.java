package io.gokafka.api.request;

import java.util.List;

/**
 * Deletes a subject's versions and settings. Fails with {@code UNKNOWN_SUBJECT}, {@code SUBJECT_SOFT_DELETED}, {@code
 * SUBJECT_NOT_SOFT_DELETED}, {@code SCHEMA_REFERENCED} or {@code SCHEMA_CHANGE_NOT_PERMITTED}.
 *
 * @param permanent false for a soft delete, after which the schemas can still be read by ID; true to permanently remove a soft-deleted
 *     subject
 */
public record DeleteSubject(String subject, boolean permanent) implements Request<DeleteSubject.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The versions that were deleted, in ascending order. */
    public record Result(List<Integer> versions) implements Response {
        public Result {
            versions = List.copyOf(versions);
        }
    }
}
