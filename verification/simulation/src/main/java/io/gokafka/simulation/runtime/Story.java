package io.gokafka.simulation.runtime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** The last lines about a run, for the reader of a failure. A line is only formatted when the story is read. */
public final class Story {
    private static final int KEPT = 20_000;

    private record Line(long nanos, String who, Supplier<String> text) {}

    private final Deque<Line> lines = new ArrayDeque<>();

    Story() {}

    /** Adds a line in the name of the running process. */
    public static void tell(Supplier<String> text) {
        EventLoop loop = EventLoop.current();
        Deque<Line> lines = loop.story().lines;
        if (lines.size() == KEPT) {
            lines.removeFirst();
        }
        lines.addLast(new Line(loop.scheduler().now(), loop.running().toString(), text));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        lines.forEach(
                line -> text.append("%12.4f s  %-12s %s%n".formatted(line.nanos / 1e9, line.who, line.text.get())));
        // The temporary folder has another name in each run, and equal runs must have equal stories.
        return text.toString().replaceAll("gokafka-simulation-\\d+", "gokafka-simulation");
    }
}
