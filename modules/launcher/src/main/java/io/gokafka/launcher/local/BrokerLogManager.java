package io.gokafka.launcher.local;

import java.util.logging.LogManager;

/**
 * Keeps logging alive while a broker shuts down. The JDK's manager removes all handlers as soon as the JVM starts to exit, which would lose
 * the shutdown messages. Standard error needs no closing.
 *
 * <p>Public because the JDK instantiates it by name.
 */
public final class BrokerLogManager extends LogManager {
    /** Called by the JDK. */
    public BrokerLogManager() {}

    @Override
    public void reset() {
        // Deliberately empty.
    }
}
