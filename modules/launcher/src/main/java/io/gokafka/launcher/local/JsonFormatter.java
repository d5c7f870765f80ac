package io.gokafka.launcher.local;

import com.google.gson.JsonObject;
import io.gokafka.common.text.TerminalText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/**
 * Formats a log entry as one line of JSON with {@code time} in UTC, {@code level}, {@code logger}, {@code message} and an optional {@code
 * exception}.
 */
final class JsonFormatter extends Formatter {
    @Override
    public String format(LogRecord entry) {
        JsonObject json = new JsonObject();
        json.addProperty(
                "time", entry.getInstant().truncatedTo(ChronoUnit.MILLIS).toString());
        json.addProperty("level", LineFormatter.level(entry.getLevel()).strip());
        json.addProperty("logger", LineFormatter.source(entry));
        json.addProperty("message", formatMessage(entry));
        if (entry.getThrown() != null) {
            StringWriter trace = new StringWriter();
            entry.getThrown().printStackTrace(new PrintWriter(trace));
            json.addProperty("exception", trace.toString());
        }
        return TerminalText.escapeJson(json.toString()) + "\n";
    }
}
