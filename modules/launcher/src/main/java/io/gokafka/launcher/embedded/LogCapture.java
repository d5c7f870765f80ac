package io.gokafka.launcher.embedded;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Keeps brokers' log lines out of a test's output, and routes each to its cluster's log. Loggers are static, so a line's broker is
 * identified by its thread, which inherits the broker from the thread that started it. Lines from shared threads go to all clusters.
 *
 * <p>Thread-safe.
 */
final class LogCapture extends Handler {
    private record Origin(ClusterLog log, int broker) {}

    private static final InheritableThreadLocal<Origin> ORIGIN = new InheritableThreadLocal<>();

    /**
     * Strong references, because the JDK drops the handlers of unreferenced loggers. The loggers of the test's own clients are left alone.
     */
    private final List<Logger> loggers = Stream.of(
                    "io.gokafka.api",
                    "io.gokafka.broker",
                    "io.gokafka.launcher.embedded",
                    "io.gokafka.common",
                    "io.gokafka.consensus",
                    "io.gokafka.raft",
                    "io.gokafka.storage",
                    "io.gokafka.transport.grpc.server",
                    "io.gokafka.transport.kafka",
                    "org.jgroups")
            .map(Logger::getLogger)
            .toList();

    private final Set<ClusterLog> open = ConcurrentHashMap.newKeySet();

    private final Formatter messages = new Formatter() {
        @Override
        public String format(LogRecord entry) {
            return formatMessage(entry);
        }
    };

    /** Runs an action, and any threads that it starts, on behalf of a broker. */
    static <T> T as(ClusterLog log, int broker, Supplier<T> action) {
        ORIGIN.set(new Origin(log, broker));
        try {
            return action.get();
        } finally {
            ORIGIN.remove();
        }
    }

    synchronized void takeOverLoggers() {
        for (Logger logger : loggers) {
            if (!List.of(logger.getHandlers()).contains(this)) {
                logger.addHandler(this);
            }
            logger.setUseParentHandlers(false);
        }
    }

    ClusterLog open() {
        takeOverLoggers(); // a test framework may have reset the JDK's logging
        ClusterLog log = new ClusterLog();
        open.add(log);
        return log;
    }

    void close(ClusterLog log) {
        open.remove(log);
    }

    @Override
    public void publish(LogRecord entry) {
        String logger = String.valueOf(entry.getLoggerName());
        String text = level(entry.getLevel()) + " " + logger.substring(logger.lastIndexOf('.') + 1) + ": "
                + messages.format(entry) + (entry.getThrown() == null ? "" : "\n" + stackTrace(entry.getThrown()));
        Origin origin = ORIGIN.get();
        if (origin == null) {
            open.forEach(log -> log.add("-", text));
        } else {
            origin.log().add("node" + origin.broker(), text);
        }
    }

    private static String level(Level level) {
        if (level.intValue() >= Level.WARNING.intValue()) {
            return level.intValue() >= Level.SEVERE.intValue() ? "ERROR" : "WARN";
        }
        return level.intValue() >= Level.INFO.intValue() ? "INFO" : "DEBUG";
    }

    static String stackTrace(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return trace.toString().stripTrailing();
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
