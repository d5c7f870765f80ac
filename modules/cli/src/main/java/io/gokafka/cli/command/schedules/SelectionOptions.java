package io.gokafka.cli.command.schedules;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.args.Values;
import io.gokafka.cli.error.CliException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The flags that select waiting records without listing their keys. */
final class SelectionOptions {
    @Parameter(
            names = "--prefix",
            order = 1,
            placeholder = "KEY",
            description = "Select records whose keys start with this prefix")
    private @Nullable String prefix;

    @Parameter(
            names = "--from",
            order = 2,
            placeholder = "TIME",
            description = "Select records due at or after this time, such as 2027-03-01T09:00:00Z")
    private @Nullable String from;

    @Parameter(names = "--until", order = 3, placeholder = "TIME", description = "Select records due before this time")
    private @Nullable String until;

    @Parameter(names = "--all", order = 4, description = "Select all waiting records in the topic")
    private boolean all;

    /** Empty if none of the flags is given. */
    Optional<Selection> selection(KeyOptions keys) {
        boolean isNarrowed = prefix != null || from != null || until != null;
        if (all && isNarrowed) {
            throw CliException.usage("--all cannot be combined with --prefix, --from or --until");
        }
        if (prefix != null && prefix.isEmpty()) {
            throw CliException.usage("--prefix is empty; to cancel all records, use --all");
        }
        Selection selection = new Selection(
                prefix == null ? new byte[0] : keys.bytes(prefix),
                from == null ? 0 : Values.dueTime("--from", from),
                until == null ? Long.MAX_VALUE : Values.dueTime("--until", until));
        if (selection.until() <= selection.from()) {
            throw CliException.usage("the time range is empty; --until must be later than --from");
        }
        return all || isNarrowed ? Optional.of(selection) : Optional.empty();
    }
}
