package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;

/**
 * Lists the subjects that the client may describe, sorted by name, one page at a time.
 *
 * @param prefix the subject name prefix; empty for all
 * @param includeDeleted whether to include soft-deleted versions, and subjects that have no others
 * @param after the {@link Result#next} of the previous page; empty for the first page
 */
public record ListSubjects(String prefix, boolean includeDeleted, String after)
        implements Request<ListSubjects.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * A page, which may be empty even if more pages follow.
     *
     * @param next the value of {@code after} for the next page; empty on the last page
     */
    public record Result(List<Subject> subjects, Optional<String> next) implements Response {
        public Result {
            subjects = List.copyOf(subjects);
        }
    }

    /**
     * A subject.
     *
     * @param latest the highest version that is not deleted, or the highest of all if every version is soft-deleted
     * @param compatibility the level in effect: the subject's own, or else the registry's
     * @param mode the mode in effect
     */
    public record Subject(SchemaVersion latest, int versionCount, CompatibilityLevel compatibility, SchemaMode mode) {
        /** The subject's name. */
        public String name() {
            return latest.subject();
        }
    }
}
