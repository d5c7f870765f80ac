package io.gokafka.launcher.embedded;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The most recent log lines from one test cluster's brokers.
 *
 * <p>Thread-safe.
 */
final class ClusterLog {
    private static final int MAX_CHARACTERS = 1 << 20;

    private final Deque<String> lines = new ArrayDeque<>();
    private int characters;

    /** Logs an action of the test. */
    void note(String action) {
        add("test", "---- " + action);
    }

    void add(String source, String text) {
        LocalTime now = LocalTime.now(ZoneId.systemDefault());
        append(digits(now.getHour(), 2) + ":" + digits(now.getMinute(), 2) + ":" + digits(now.getSecond(), 2) + "."
                + digits(now.getNano() / 1_000_000, 3) + " " + source + " " + text);
    }

    private static String digits(int number, int count) {
        return Integer.toString(1000 + number).substring(4 - count);
    }

    private synchronized void append(String line) {
        lines.addLast(line);
        characters += line.length();
        while (characters > MAX_CHARACTERS) {
            characters -= lines.removeFirst().length();
        }
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }
}
