package io.gokafka.consensus.stack;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Limits JGroups' logging to what an operator can act on. Messages about simultaneous closes and retried joins are normal when brokers come
 * and go. The repeated warning that the machine has only a loopback address is irrelevant, because the bind address is configured.
 */
final class QuietLogs {
    /** Strong references, because a logger that is garbage-collected loses its level. */
    private static final List<Logger> LOGGERS = List.of(
            Logger.getLogger("org.jgroups"),
            Logger.getLogger("org.jgroups.protocols.pbcast.GMS"),
            Logger.getLogger("org.jgroups.protocols.TP"),
            Logger.getLogger("org.jgroups.stack.Configurator"),
            Logger.getLogger(QuietTcp.class.getName()));

    private static final List<String> NORMAL = List.of(
            "failed sending graceful close",
            "Stream closed",
            "JOIN attempts",
            "JOIN(",
            "Socket closed",
            "JGRP000032", // a message for a joining broker whose address is not known yet; it is sent again
            "unable to find an address other than loopback");

    private QuietLogs() {}

    /** Applies the default level and filter, but keeps any that the operator has set. */
    static void apply() {
        for (Logger logger : LOGGERS) {
            if (logger.getLevel() == null) {
                logger.setLevel(Level.WARNING);
            }
            if (logger.getFilter() == null) {
                logger.setFilter(QuietLogs::isWorthIt);
            }
        }
    }

    private static boolean isWorthIt(LogRecord line) {
        String message = line.getMessage()
                + (line.getThrown() == null ? "" : ": " + line.getThrown().getMessage());
        return NORMAL.stream().noneMatch(message::contains);
    }
}
