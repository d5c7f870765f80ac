package io.gokafka.common.log;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Gives noisy library loggers quieter defaults, without overriding what the operator has configured. Thread-safe. */
public final class QuietLogs {
    /** Strong references, because a logger that is garbage-collected loses its level and filter. */
    private static final Set<Logger> LOGGERS = ConcurrentHashMap.newKeySet();

    private QuietLogs() {}

    /** Sets the level of each named logger that has none. */
    public static void defaultLevel(Level level, String... loggers) {
        for (String name : loggers) {
            Logger logger = retain(name);
            if (logger.getLevel() == null) {
                logger.setLevel(level);
            }
        }
    }

    /** Sets the filter of each named logger that has none. Unlike a level, a filter does not apply to child loggers. */
    public static void defaultFilter(Filter filter, String... loggers) {
        for (String name : loggers) {
            Logger logger = retain(name);
            if (logger.getFilter() == null) {
                logger.setFilter(filter);
            }
        }
    }

    private static Logger retain(String name) {
        Logger logger = Logger.getLogger(name);
        LOGGERS.add(logger);
        return logger;
    }
}
