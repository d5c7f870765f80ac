package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.ListOffsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;

/** Parses the API's names for positions in a partition. */
final class Positions {
    static final ListOffsets.Query START = new ListOffsets.Query.Earliest();
    static final ListOffsets.Query END = new ListOffsets.Query.Latest();

    private Positions() {}

    /** Parses {@code start}, {@code end} or a time. {@code others} lists the alternatives to a time in the error message. */
    static ListOffsets.Query parse(String text, String others) {
        try {
            return switch (text) {
                case "start" -> START;
                case "end" -> END;
                default ->
                    new ListOffsets.Query.AtTime(
                            Math.max(0, OffsetDateTime.parse(text).toInstant().toEpochMilli()));
            };
        } catch (DateTimeException | ArithmeticException _) {
            throw Fields.invalid(
                    "invalid position '" + text + "'; expected " + others + ", or a time such as 2026-01-31T12:00:00Z");
        }
    }
}
