package io.gokafka.launcher.local;

import io.gokafka.common.text.TerminalText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Formats a log record as one line, such as {@code 2025-06-01 12:00:00.123 INFO replica.Replica: message}, followed by any stack trace. */
final class LineFormatter extends Formatter {
    private final DateTimeFormatter time =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    @Override
    public String format(LogRecord entry) {
        StringBuilder line = new StringBuilder(time.format(entry.getInstant()))
                .append(' ')
                .append(level(entry.getLevel()))
                .append(' ')
                .append(shortName(source(entry)))
                .append(": ")
                .append(TerminalText.printableLines(formatMessage(entry)))
                .append('\n');
        Throwable thrown = entry.getThrown();
        if (thrown != null) {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            line.append(trace);
        }
        return line.toString();
    }

    /** The logger's name, or the class for an anonymous logger, which JGroups uses. */
    static String source(LogRecord entry) {
        String logger = entry.getLoggerName();
        return logger == null ? String.valueOf(entry.getSourceClassName()) : logger;
    }

    static String level(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return "ERROR";
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return "WARN ";
        }
        return level.intValue() >= Level.INFO.intValue() ? "INFO " : "DEBUG";
    }

    /** Keeps the last package and the class: {@code io.gokafka.broker.partition.replica.Replica} becomes {@code replica.Replica}. */
    private static String shortName(String logger) {
        int last = logger.lastIndexOf('.');
        int before = last < 0 ? -1 : logger.lastIndexOf('.', last - 1);
        return logger.substring(before + 1);
    }
}
