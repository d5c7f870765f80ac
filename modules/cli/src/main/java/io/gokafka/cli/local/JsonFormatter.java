package io.gokafka.cli.local;

import io.gokafka.cli.text.JsonWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/** A log entry as one line of JSON: {@code time} in UTC, {@code level}, {@code logger}, {@code message}, and perhaps {@code exception}. */
final class JsonFormatter extends Formatter {
    @Override
    public String format(LogRecord entry) {
        JsonWriter json = new JsonWriter()
                .object()
                .field("time", entry.getInstant().truncatedTo(ChronoUnit.MILLIS).toString())
                .field("level", LineFormatter.level(entry.getLevel()).strip())
                .field("logger", LineFormatter.source(entry))
                .field("message", formatMessage(entry));
        if (entry.getThrown() != null) {
            StringWriter trace = new StringWriter();
            entry.getThrown().printStackTrace(new PrintWriter(trace));
            json.field("exception", trace.toString());
        }
        return json.endObject() + "\n";
    }
}
