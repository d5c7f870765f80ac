package io.gokafka.harness.downtime;

import java.util.Locale;
import java.util.Map;

/** The timeouts of a set of clients. */
public enum Timeouts {
    /** A request that gets no answer holds its client up for {@code request.timeout.ms}, which is 30 s. */
    DEFAULT,
    /** Shows how soon the cluster serves a client that gives a silent broker up. */
    SHORT;

    Map<String, Object> config() {
        return this == DEFAULT
                ? Map.of()
                : Map.of(
                        "request.timeout.ms", 2000,
                        "socket.connection.setup.timeout.ms", 1000,
                        "socket.connection.setup.timeout.max.ms", 1000);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
