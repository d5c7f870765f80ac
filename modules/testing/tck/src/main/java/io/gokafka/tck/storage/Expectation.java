package io.gokafka.tck.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The possible contents of a store whose process may die in the middle of an operation, and the operations that led to them. */
final class Expectation {
    private final List<String> history = new ArrayList<>();
    private Replica before = Replica.NEW;
    private Replica after = Replica.NEW;
    private String operation = "the start";

    /** The contents while no operation is running. */
    Replica now() {
        return before;
    }

    /** Records an operation that may have started or completed. */
    void begin(Operation begun) {
        operation = begun.name();
        after = begun.after();
    }

    /** Records that the last operation completed. */
    void done() {
        history.add(operation);
        before = after;
    }

    void note(String event) {
        history.add(event);
    }

    /** Records that the process ended. */
    void ended() {
        history.add("the end, at " + operation);
    }

    /**
     * Adopts what a startup has found as durable. It must be the state before or after the last operation.
     *
     * @throws AssertionError if it is neither
     */
    void settle(Replica found) {
        Optional<String> differs = before.differsFrom(found);
        if (differs.isPresent() && after.differsFrom(found).isPresent()) {
            throw new AssertionError("at " + operation + ", the store is neither as before: " + differs.get()
                    + "; nor as after: " + after.differsFrom(found).get());
        }
        before = found.synced();
        after = before;
        operation = "the start";
        history.add("found entries up to " + found.lastIndex());
    }

    @Override
    public String toString() {
        return String.join("\n  ", history);
    }
}
