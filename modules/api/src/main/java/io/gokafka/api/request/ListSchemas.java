package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;

/**
 * Lists versions with their texts, sorted by subject and version, one page at a time. Only the subjects that the client may read are
 * listed.
 *
 * @param prefix the subject name prefix; empty for all
 * @param includeDeleted whether to include soft-deleted versions
 * @param latestOnly whether to list only the latest version of each subject
 * @param after the {@link Result#next} of the previous page; empty for the first page
 */
public record ListSchemas(String prefix, boolean includeDeleted, boolean latestOnly, Optional<Position> after)
        implements Request<ListSchemas.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The last version of a page. */
    public record Position(String subject, int version) {}

    /** A version and its schema. */
    public record Entry(SchemaVersion version, SchemaDefinition schema) {
        /** The position from which to continue the listing after this entry. */
        public Position position() {
            return new Position(version.subject(), version.version());
        }
    }

    /**
     * A page, which may be empty even if more pages follow.
     *
     * @param next the value of {@code after} for the next page; empty on the last page
     */
    public record Result(List<Entry> entries, Optional<Position> next) implements Response {
        public Result {
            entries = List.copyOf(entries);
        }
    }
}
