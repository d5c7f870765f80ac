package io.gokafka.launcher.embedded;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The latest lines that the brokers of one test cluster have logged.
 *
 * <p>Threading: safe for use by several threads.
 */
final class ClusterLog {
    private static final int MAX_CHARACTERS = 1 << 20;

    private final Deque<String> lines = new ArrayDeque<>();
    private int characters;

    /** Notes what the test does. */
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
