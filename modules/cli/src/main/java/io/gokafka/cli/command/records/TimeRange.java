package io.gokafka.cli.command.records;

import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.StartPosition;
import java.time.Instant;
import java.util.Optional;

/**
 * The timestamps that {@code consume --until} prints, in epoch milliseconds. {@code until} is exclusive.
 *
 * @param isOrdered whether the user guarantees that timestamps never decrease within a partition
 */
record TimeRange(long from, long until, boolean isOrdered) {
    /** Throws {@link CliException} for an invalid range. */
    static TimeRange of(Optional<StartPosition> start, StartPosition end, boolean isOrdered) {
        if (!(end instanceof StartPosition.AtTime(Instant last))) {
            throw CliException.usage(
                    "--until must be a time, such as '2025-06-01 14:00' or -1h; use --offsets for a range of offsets");
        }
        long from = start.orElse(null) instanceof StartPosition.AtTime(Instant first)
                ? first.toEpochMilli()
                : Long.MIN_VALUE;
        if (last.toEpochMilli() <= from) {
            throw CliException.usage("--until must be later than --from");
        }
        return new TimeRange(from, last.toEpochMilli(), isOrdered);
    }

    boolean has(long timestamp) {
        return timestamp >= from && timestamp < until;
    }
}
