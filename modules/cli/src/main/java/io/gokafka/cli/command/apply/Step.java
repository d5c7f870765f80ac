package io.gokafka.cli.command.apply;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.DeletionRisk;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.manifest.Place;
import java.util.List;
import java.util.function.Supplier;

/**
 * One planned change.
 *
 * @param lines the change as a diff; the first line begins with +, ~ or -
 * @param forceReasons why the change needs {@code --force}
 */
record Step(Place place, List<String> lines, List<String> forceReasons, List<DeletionRisk> risks, Runnable action) {
    private static final String UNCHECKED = " (unchecked)";

    Step(Place place, List<String> lines, Runnable action) {
        this(place, lines, List.of(), List.of(), action);
    }

    /** Marks the step as one that the brokers have not validated. */
    Step unchecked() {
        return new Step(
                place,
                lines.stream()
                        .map(line -> line.startsWith(" ") ? line : line + UNCHECKED)
                        .toList(),
                forceReasons,
                risks,
                action);
    }

    boolean isUnchecked() {
        return lines.getFirst().endsWith(UNCHECKED);
    }

    /** Validates a line of the file against the cluster, before any change. A failure names the line. */
    static <T> T checked(Place place, Supplier<T> question) {
        try {
            return question.get();
        } catch (RequestException | CliException e) {
            ErrorReport report = ErrorReport.of(e);
            throw CliException.of(report.exitCode(), place + ": " + report.message() + "; nothing was changed", e);
        }
    }
}
