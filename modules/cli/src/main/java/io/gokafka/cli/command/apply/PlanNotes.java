package io.gokafka.cli.command.apply;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The notes that a run reports besides its steps. Each is also printed as a warning. Thread-safe. */
final class PlanNotes {
    private static final int MAX_NAMES = 10;

    private final Consumer<String> warnings;
    private final Set<String> remaining = new ConcurrentSkipListSet<>();
    private final Set<String> unchecked = new ConcurrentSkipListSet<>();

    PlanNotes(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Advice that is not a difference between the file and the cluster. */
    void warn(String text) {
        warnings.accept(text);
    }

    /** A difference that remains after the run. */
    void remains(String text) {
        if (remaining.add(text)) {
            warn(text);
        }
    }

    /** Something that the run cannot compare or check. */
    void cannotCheck(String text) {
        if (unchecked.add(text)) {
            warn(text);
        }
    }

    List<String> remaining() {
        return List.copyOf(remaining);
    }

    List<String> unchecked() {
        return List.copyOf(unchecked);
    }

    boolean isEmpty() {
        return remaining.isEmpty() && unchecked.isEmpty();
    }

    /** The first few names, and a count of the rest. */
    static String some(Collection<String> names) {
        return names.stream().sorted().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
