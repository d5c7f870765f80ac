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
 * Keeps a flood of similar lines from burying the rest of a broker's log, such as one line for each of 10,000 partitions. The first lines of a
 * kind are written. Further lines are counted, and get one summary a minute, until a minute has passed without such a line.
 *
 * <p>Lines are of one kind when they have the same logger, level, format and class of exception. A logger at the level debug writes every line.
 *
 * <p>Threading: safe for use by several threads.
 */
final class RepeatedLines {
    static final Duration PERIOD = Duration.ofMinutes(1);

    private static final int FIRST_INFOS = 5;
    private static final int FIRST_WARNINGS = 10;
    private static final int MAX_KINDS = 1_000;
    private static final int MAX_SUBJECTS = 1_000;
    private static final int NAMED_SUBJECTS = 3;
    private static final int MAX_FORMAT_LENGTH = 200;

    /** Prefixes of the loggers that are never summed up. */
    static final List<String> COMPLETE = List.of(
            // These loggers bound their lines themselves.
            "io.gokafka.broker.feature.management.incident.IncidentWatch",
            "io.gokafka.broker.hosting.Scrub",
            "io.gokafka.broker.security.",
            "io.gokafka.api.security.",
            // Each line of these loggers is the only trace of lost records or offsets.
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

    /** Whether a line is to be written. If not, the line is counted for a summary. */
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

    /** The summaries of the periods that have ended. To be called every few seconds. */
    List<LogRecord> dueSummaries() {
        return summaries(PERIOD);
    }

    /** The summaries of all lines that were counted, for the end of the process. */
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

    /** A line without a format of its own is known by its words without digits: names of partitions, ids and addresses have digits. */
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

    /** The lines of one kind since a moment. */
    private final class Period {
        private final long began;

        /** By the first value in the format, which names the group or the partition. */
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

        /** A summary of errors is a warning: the summary comes late, and tells of no new error. */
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
