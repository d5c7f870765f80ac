package io.gokafka.simulation.runtime;

import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.loader.Replaces;
import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * The stand-in for all loggers. Lines go into the {@link Story}. No simulated fault damages data, so an error in the log fails the run.
 * So does a warning with a stack trace: the broker logs one where it catches an exception that it does not expect.
 */
public final class Logs implements System.Logger {
    private final String name;

    private Logs(String name) {
        this.name = name;
    }

    @Replaces("java.lang.System")
    public static System.Logger getLogger(String name) {
        return new Logs(name);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        if (!isLoggable(level)) {
            return;
        }
        Story.tell(() -> level + " " + message);
        if (level == Level.ERROR || (level == Level.WARNING && thrown != null)) {
            Violation violation = new Violation(SimulatedProcess.current() + " logs: " + message);
            if (thrown != null) {
                violation.addSuppressed(thrown);
            }
            EventLoop.current().fail(violation);
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
        if (values == null) {
            log(level, bundle, format, (Throwable) null);
        } else if (level == Level.ERROR) {
            log(level, bundle, MessageFormat.format(format, values), (Throwable) null);
        } else if (isLoggable(level)) {
            Story.tell(() -> level + " " + MessageFormat.format(format, values));
        }
    }
}
