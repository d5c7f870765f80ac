package io.gokafka.broker.feature.management.metrics;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.AlterLogLevels;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.MonitoringKeys;
import io.gokafka.broker.config.MonitoringKeys.LogLevel;
import io.gokafka.broker.text.Printable;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The levels of the process's loggers. {@code root} means all of gokafka's. Those of gRPC and Netty cannot be changed, because they would
 * log headers with passwords. Thread-safe.
 */
public final class LogLevels {
    private static final String ROOT = "root";
    private static final String OURS = "io.gokafka";
    private static final int MAX_LOGGERS = 1000;
    private static final Map<LogLevel, Level> LEVELS = new EnumMap<>(Map.of(
            LogLevel.ERROR,
            Level.SEVERE,
            LogLevel.WARN,
            Level.WARNING,
            LogLevel.INFO,
            Level.INFO,
            LogLevel.DEBUG,
            Level.FINE,
            LogLevel.TRACE,
            Level.FINEST));

    /** Holds the logger, because the JDK forgets the level of an unreferenced one. */
    private record Changed(Logger logger, @Nullable Level before) {}

    private final Logger root = Logger.getLogger(OURS);
    private final Map<String, Changed> changed = new HashMap<>();

    /** Applies the configured level, if any. */
    public LogLevels(Settings settings) {
        if (settings.isSet(MonitoringKeys.LOG_LEVEL)) {
            root.setLevel(LEVELS.get(settings.get(MonitoringKeys.LOG_LEVEL)));
        }
    }

    /** Handles the request. */
    public synchronized AlterLogLevels.Result alter(AlterLogLevels request) {
        Map<String, Optional<Level>> wanted = new HashMap<>();
        request.levels().forEach((name, level) -> wanted.put(loggerOf(name), levelOf(level)));
        if (changed.size()
                        + wanted.values().stream().filter(Optional::isPresent).count()
                > MAX_LOGGERS) {
            throw invalid("at most " + MAX_LOGGERS + " loggers can have their own level; reset some to default");
        }
        if (!request.validateOnly()) {
            wanted.forEach(this::set);
        }
        Stream<String> packages = Collections.list(LogManager.getLogManager().getLoggerNames()).stream()
                .filter(name -> name.startsWith(OURS + "."))
                .map(name -> name.replaceFirst("\\.[A-Z].*", ""));
        return new AlterLogLevels.Result(Stream.of(Stream.of(OURS, "org.jgroups"), packages, changed.keySet().stream())
                .flatMap(names -> names)
                .distinct()
                .collect(Collectors.toMap(name -> name.equals(OURS) ? ROOT : name, LogLevels::effective)));
    }

    private void set(String name, Optional<Level> level) {
        Logger logger = Logger.getLogger(name);
        Changed known = changed.computeIfAbsent(name, _ -> new Changed(logger, logger.getLevel()));
        known.logger().setLevel(level.orElse(known.before()));
        if (level.isEmpty()) {
            changed.remove(name);
        }
    }

    private static String effective(String name) {
        return LEVELS.entrySet().stream()
                .filter(level -> Logger.getLogger(name).isLoggable(level.getValue()))
                .map(level -> level.getKey().name().toLowerCase(Locale.ROOT))
                .reduce("off", (_, more) -> more);
    }

    private static String loggerOf(String name) {
        if (!name.matches("root|(io\\.gokafka|org\\.jgroups)(\\.\\w{1,60}){0,8}")) {
            throw invalid("invalid logger '" + Printable.text(name)
                    + "'; expected root, or a package or class under io.gokafka or org.jgroups");
        }
        return name.equals(ROOT) ? OURS : name;
    }

    private static Optional<Level> levelOf(String text) {
        Optional<Level> level = LEVELS.entrySet().stream()
                .filter(each -> each.getKey().name().equalsIgnoreCase(text))
                .map(Map.Entry::getValue)
                .findFirst();
        if (level.isEmpty() && !text.equals("default")) {
            throw invalid("invalid log level '" + Printable.text(text)
                    + "'; expected error, warn, info, debug, trace or default");
        }
        return level;
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_CONFIG, message);
    }
}
