package io.gokafka.cli.text;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.request.ListOffsets;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;

/** A user-specified position in a partition. */
public sealed interface StartPosition {
    /** The valid forms, for error messages. */
    String ALLOWED =
            "expected beginning, end, an offset, a time such as 2025-06-01T12:00:00Z or '2025-06-01 14:00', or a relative time such as -1h, -30m or -7d";

    /** The log start offset. */
    record Beginning() implements StartPosition {}

    /** The log end offset. */
    record End() implements StartPosition {}

    /**
     * An explicit offset.
     *
     * @param offset 0 or more
     */
    record AtOffset(long offset) implements StartPosition {}

    /**
     * The first record at or after a time.
     *
     * @param time the time
     */
    record AtTime(Instant time) implements StartPosition {}

    /**
     * Parses a position, accepting other tools' names for the two ends. A date without a time means midnight, and a time without a zone is
     * in the clock's zone.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static StartPosition parse(String text, Clock clock) {
        return switch (text) {
            case "beginning", "earliest", "start", "oldest" -> new Beginning();
            case "end", "latest", "newest" -> new End();
            default -> {
                if (text.matches("[0-9]{1,18}")) {
                    yield new AtOffset(Long.parseLong(text));
                }
                Instant time = text.startsWith("-") ? ago(text, clock) : time(text, clock);
                if (time.isBefore(Instant.ofEpochMilli(Long.MIN_VALUE))
                        || time.isAfter(Instant.ofEpochMilli(Long.MAX_VALUE))) {
                    throw unknown(text);
                }
                yield new AtTime(time);
            }
        };
    }

    /** The query that resolves this position. An {@link AtOffset} needs none. */
    default ListOffsets.Query query() {
        return switch (this) {
            case Beginning() -> new ListOffsets.Query.Earliest();
            case End() -> new ListOffsets.Query.Latest();
            case AtTime(Instant time) -> new ListOffsets.Query.AtTime(time.toEpochMilli());
            case AtOffset(long offset) -> throw new IllegalStateException("offset " + offset + " is known");
        };
    }

    private static Instant ago(String text, Clock clock) {
        try {
            Duration ago = Quantities.duration(text.substring(1));
            // A number without a unit would be milliseconds, but is more likely a mistyped offset.
            if (!ago.isNegative() && !Character.isDigit(text.charAt(text.length() - 1))) {
                return clock.instant().minus(ago);
            }
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            // Reported below.
        }
        throw unknown(text);
    }

    private static Instant time(String typed, Clock clock) {
        String text = typed.strip().replaceFirst("(?<=\\d)\\h+(?=\\d)", "T");
        try {
            if (text.indexOf('T') < 0) {
                return LocalDate.parse(text).atStartOfDay(clock.getZone()).toInstant();
            }
            return hasZone(text)
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).atZone(clock.getZone()).toInstant();
        } catch (DateTimeException e) {
            throw unknown(typed);
        }
    }

    private static boolean hasZone(String text) {
        return text.endsWith("Z") || text.matches(".*[+-][0-9]{2}(:?[0-9]{2})?");
    }

    private static IllegalArgumentException unknown(String text) {
        return new IllegalArgumentException("'" + text + "' is not a valid start position; " + ALLOWED);
    }
}
