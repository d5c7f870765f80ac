package io.gokafka.api.request;

import java.util.List;

/**
 * Deletes all versions of a subject, and the subject's settings. Fails with {@code UNKNOWN_SUBJECT}, {@code SUBJECT_SOFT_DELETED},
 * {@code SUBJECT_NOT_SOFT_DELETED}, {@code SCHEMA_REFERENCED} or {@code SCHEMA_CHANGE_NOT_PERMITTED}.
 *
 * @param permanent false: a soft deletion, after which the ids can still be read. True: removes a softly deleted subject for good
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
