package io.gokafka.launcher.local;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/** Sets up a broker's log: compact lines on standard error, with only warnings and errors from libraries. */
final class BrokerLog {
    private static final List<String> LIBRARIES = List.of("org.jgroups", "io.grpc", "io.netty", "com.google");

    /** Strong references, because the JDK drops the levels of unreferenced loggers. */
    @SuppressWarnings("UnusedVariable")
    private static Map<String, Logger> held = Map.of();

    private BrokerLog() {}

    /** Call this before anything logs. */
    static void configure(PrintStream err, boolean debug) {
        if (System.getProperty("java.util.logging.manager") == null) {
            System.setProperty("java.util.logging.manager", BrokerLogManager.class.getName());
        }
        Logger root = Logger.getLogger("");
        Arrays.stream(root.getHandlers()).forEach(root::removeHandler);
        MemoryGuard guard = new MemoryGuard(err);
        guard.start();
        ErrorHandler handler = new ErrorHandler(err, guard);
        root.addHandler(handler);
        Thread.ofPlatform().daemon().name("log-summaries").start(handler::writeSummaries);
        root.setLevel(Level.INFO);
        Map<String, Level> levels = new HashMap<>(Map.of("io.gokafka", debug ? Level.FINE : Level.INFO));
        LIBRARIES.forEach(library -> levels.put(library, Level.WARNING));
        held = levels.keySet().stream().collect(Collectors.toMap(name -> name, Logger::getLogger));
        held.forEach((name, logger) -> logger.setLevel(levels.get(name)));
    }

    /** Writes the pending summaries of repeated lines, before the process exits. */
    static void flush() {
        Arrays.stream(Logger.getLogger("").getHandlers()).forEach(Handler::flush);
    }

    /** Switches to JSON. */
    static void writeJson() {
        Arrays.stream(Logger.getLogger("").getHandlers()).forEach(handler -> handler.setFormatter(new JsonFormatter()));
    }

    /** {@link java.util.logging.ConsoleHandler} would hold a lock while formatting, and read its format from a file. */
    private static final class ErrorHandler extends Handler {
        private static final Duration SUMMARY_CHECK = Duration.ofSeconds(5);

        private final PrintStream err;
        private final MemoryGuard guard;
        private final RepeatedLines repeated = new RepeatedLines(System::nanoTime);

        ErrorHandler(PrintStream err, MemoryGuard guard) {
            this.err = err;
            this.guard = guard;
            setFormatter(new LineFormatter());
        }

        @Override
        public void publish(LogRecord entry) {
            if (isLoggable(entry)) {
                if (repeated.admits(entry)) {
                    write(entry);
                }
                guard.check(entry.getThrown());
            }
        }

        private void write(LogRecord entry) {
            err.print(getFormatter().format(entry));
            err.flush();
        }

        void writeSummaries() {
            try {
                while (true) {
                    Thread.sleep(SUMMARY_CHECK);
                    repeated.dueSummaries().forEach(this::write);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void flush() {
            repeated.allSummaries().forEach(this::write);
            err.flush();
        }

        @Override
        public void close() {
            err.flush();
        }
    }
}
