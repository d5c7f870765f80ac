package io.gokafka.launcher.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a flood of similar lines, such as one for each of 10,000 partitions, from burying the rest of a broker's log. The first lines of
 * each kind are written. Later ones are counted and summarized once a minute, until a minute passes without any.
 *
 * <p>Lines are of the same kind if they have the same logger, level, format and exception class. A logger at debug level writes every line.
 *
 * <p>Thread-safe.
 */
final class RepeatedLines {
    static final Duration PERIOD = Duration.ofMinutes(1);

    private static final int FIRST_INFOS = 5;
    private static final int FIRST_WARNINGS = 10;
    private static final int MAX_KINDS = 1_000;
    private static final int MAX_SUBJECTS = 1_000;
    private static final int NAMED_SUBJECTS = 3;
    private static final int MAX_FORMAT_LENGTH = 200;

    /** Prefixes of the loggers whose lines are never summarized. */
    static final List<String> COMPLETE = List.of(
            // These loggers limit their own output.
            "io.gokafka.broker.feature.management.incident.IncidentWatch",
            "io.gokafka.broker.hosting.Scrub",
            "io.gokafka.broker.security.",
            "io.gokafka.api.security.",
            // Each line from these loggers is the only trace of lost records or offsets.
            "io.gokafka.broker.feature.group.HangingOffsets",
            "io.gokafka.broker.feature.group.LateTransactions",
            "io.gokafka.broker.feature.transaction.HangingTransactions",
            "io.gokafka.broker.partition.write.SequenceGaps");

    private record Kind(String logger, Level level, String format, Optional<Class<?>> exception) {}

    private final LongSupplier nanos;
    private final Formatter text = new LineFormatter();
    private final Map<Kind, Period> periods = new LinkedHashMap<>();

    RepeatedLines(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Whether to write a line. If not, it is counted for a summary. */
    boolean admits(LogRecord line) {
        String logger = LineFormatter.source(line);
        if (COMPLETE.stream().anyMatch(logger::startsWith)
                || Logger.getLogger(logger).isLoggable(Level.FINE)) {
            return true;
        }
        Kind kind = new Kind(
                logger,
                line.getLevel(),
                format(line),
                Optional.ofNullable(line.getThrown()).map(Object::getClass));
        synchronized (periods) {
            if (periods.size() >= MAX_KINDS && !periods.containsKey(kind)) {
                return true;
            }
            int first = isWarning(line) ? FIRST_WARNINGS : FIRST_INFOS;
            return periods.computeIfAbsent(kind, _ -> new Period(nanos.getAsLong(), first))
                    .admits(line);
        }
    }

    /** The summaries of the periods that have ended. Call this every few seconds. */
    List<LogRecord> dueSummaries() {
        return summaries(PERIOD);
    }

    /** The summaries of all counted lines, before the process exits. */
    List<LogRecord> allSummaries() {
        return summaries(Duration.ZERO);
    }

    private List<LogRecord> summaries(Duration minAge) {
        List<LogRecord> summaries = new ArrayList<>();
        synchronized (periods) {
            long now = nanos.getAsLong();
            for (Kind kind : List.copyOf(periods.keySet())) {
                periods.computeIfPresent(kind, (_, period) -> {
                    if (now - period.began < minAge.toNanos()) {
                        return period;
                    }
                    Optional<LogRecord> summary = period.summary(now);
                    summary.ifPresent(summaries::add);
                    return summary.isPresent() ? new Period(now, 0) : null;
                });
            }
        }
        return summaries;
    }

    /** A line without a format string is identified by its words that have no digits, because partition names, IDs and addresses do. */
    private String format(LogRecord line) {
        String format = String.valueOf(line.getMessage());
        if (hasFormat(line)) {
            return format;
        }
        String message = String.valueOf(text.formatMessage(line));
        String words = Arrays.stream(message.split(" ", -1))
                .filter(word -> word.chars().noneMatch(Character::isDigit))
                .collect(Collectors.joining(" "));
        return words.substring(0, Math.min(words.length(), MAX_FORMAT_LENGTH));
    }

    private static boolean hasFormat(LogRecord line) {
        return line.getParameters() != null
                && line.getParameters().length > 0
                && String.valueOf(line.getMessage()).chars().anyMatch(Character::isLetter);
    }

    private static boolean isWarning(LogRecord line) {
        return line.getLevel().intValue() >= Level.WARNING.intValue();
    }

    /** The lines of one kind in the current period. */
    private final class Period {
        private final long began;

        /** Keyed by the first format argument, which names the group or partition. */
        private final Map<String, Long> subjects = new HashMap<>();

        private int toWrite;
        private long counted;
        private @Nullable LogRecord last;

        Period(long began, int toWrite) {
            this.began = began;
            this.toWrite = toWrite;
        }

        boolean admits(LogRecord line) {
            if (toWrite > 0) {
                toWrite--;
                return true;
            }
            counted++;
            last = line;
            if (hasFormat(line)) {
                String subject = String.valueOf(line.getParameters()[0]);
                if (subjects.size() < MAX_SUBJECTS || subjects.containsKey(subject)) {
                    subjects.merge(subject, 1L, Long::sum);
                }
            }
            return false;
        }

        /** A summary of errors is only a warning, because it comes late and reports no new error. */
        Optional<LogRecord> summary(long now) {
            return Optional.ofNullable(last).map(line -> {
                LogRecord summary = new LogRecord(
                        isWarning(line) ? Level.WARNING : line.getLevel(),
                        counted + (counted == 1 ? " similar line" : " similar lines") + " suppressed in "
                                + Duration.ofNanos(now - began).toSeconds() + " s" + mostFrequent()
                                + "; most recent: " + text.formatMessage(line));
                summary.setLoggerName(LineFormatter.source(line));
                return summary;
            });
        }

        private String mostFrequent() {
            String named = subjects.entrySet().stream()
                    .filter(subject -> subject.getValue() > 1)
                    .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                            .thenComparing(Map.Entry.comparingByKey()))
                    .limit(NAMED_SUBJECTS)
                    .map(subject -> subject.getKey() + " (" + subject.getValue() + ")")
                    .collect(Collectors.joining(", "));
            return named.isEmpty() ? "" : ", mostly about " + named;
        }
    }
}
