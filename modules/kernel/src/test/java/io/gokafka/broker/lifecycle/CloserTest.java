package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CloserTest {
    private final List<String> closed = new ArrayList<>();
    private final Closer closer = new Closer();

    private AutoCloseable part(String name) {
        return () -> closed.add(name);
    }

    @Test
    void theLastPartIsClosedFirstAndEachOnce() {
        closer.add("a", part("a"));
        closer.add("b", part("b"));
        closer.close();
        closer.close();
        assertEquals(List.of("b", "a"), closed);
    }

    @Test
    void aPartThatFailsToCloseDoesNotKeepTheOthersOpen() {
        closer.add("a", part("a"));
        closer.add("bad", () -> {
            throw new java.io.IOException("no");
        });
        closer.close();
        assertEquals(List.of("a"), closed);
    }

    @Test
    void aPartThatComesTooLateIsClosedAtOnce() {
        closer.close();
        closer.add("late", part("late"));
        assertEquals(List.of("late"), closed);
    }
}
