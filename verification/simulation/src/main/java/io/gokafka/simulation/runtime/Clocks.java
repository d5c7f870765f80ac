package io.gokafka.simulation.runtime;

import io.gokafka.simulation.loader.Replaces;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

/** Stand-ins for the clocks. */
public final class Clocks {
    private static final long BEGINNING_MILLIS =
            Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();

    private Clocks() {}

    @Replaces("java.lang.System")
    public static long nanoTime() {
        return EventLoop.current().scheduler().now();
    }

    @Replaces("java.lang.System")
    public static long currentTimeMillis() {
        return BEGINNING_MILLIS
                + nanoTime() / 1_000_000
                + SimulatedProcess.current().clockOffsetMillis();
    }

    @Replaces("java.time.Instant")
    public static Instant now() {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    @Replaces("java.time.InstantSource")
    public static InstantSource system() {
        return Clocks::now;
    }

    @Replaces("java.time.Clock")
    public static Clock systemUTC() {
        return system().withZone(ZoneOffset.UTC);
    }
}
