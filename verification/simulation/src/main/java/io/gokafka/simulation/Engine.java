package io.gokafka.simulation;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The consensus engine that runs the Raft groups of a simulation. */
public enum Engine {
    JGROUPS_RAFT,
    BUILTIN;

    /** The engine of a seed when none is chosen. Seeds alternate in pairs, because some runs differ between odd and even seeds. */
    public static Engine of(long seed) {
        return Math.floorMod(seed - 1, 4) < 2 ? JGROUPS_RAFT : BUILTIN;
    }

    /** Takes a value of the setting {@code consensus}. */
    static Optional<Engine> named(String name) {
        String plugin = name.equals("jgroups") ? BUILTIN.toString() : name;
        return Stream.of(values())
                .filter(engine -> engine.toString().equals(plugin))
                .findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
