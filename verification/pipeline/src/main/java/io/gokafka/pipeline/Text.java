package io.gokafka.pipeline;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * The input of a run. Each line is a function of these values, so the right output is known in advance.
 *
 * @param seed decides authors and words
 * @param startMillis the timestamp of each partition's first line
 * @param intervalMillis between two lines of a partition; 1 or more
 * @param lines how many lines each partition has
 */
public record Text(long seed, long startMillis, long intervalMillis, long lines) {
    /** The partitions of each topic, and the tasks of the connector. */
    public static final int PARTITIONS = 2;

    /** The words of a line. */
    public static final int WORDS = 4;

    private static final int VOCABULARY = 200;
    private static final int AUTHORS = 3;
    private static final int LINES_PER_TAG = 5;

    /** One line. Its author writes to one partition only, and no other line there has its timestamp. */
    public record Line(long number, long timestamp, String author, List<String> words) {
        /** The words, separated by spaces. */
        public String text() {
            return String.join(" ", words);
        }

        /** Whether the line has a {@link #tag} in a second topic. */
        public boolean isTagged() {
            return number % LINES_PER_TAG == 0;
        }

        /** What the line is joined with. */
        public String tag() {
            return "#" + number;
        }
    }

    /** The line of a partition; both count from 0. */
    public Line line(int partition, long number) {
        SplittableRandom random = new SplittableRandom((seed << 32) + number * PARTITIONS + partition);
        return new Line(
                number,
                startMillis + number * intervalMillis,
                "author-" + partition + "-" + random.nextInt(AUTHORS),
                random.ints(WORDS, 0, VOCABULARY)
                        .mapToObj(word -> "word" + word)
                        .toList());
    }

    /** How many lines of each partition are due at a time of the wall clock. */
    public long linesUntil(long millis) {
        return Math.min(lines, (millis - startMillis) / intervalMillis);
    }

    /** The settings of a connector that writes this text. */
    public Map<String, String> settings() {
        return Map.of(
                "text.seed", Long.toString(seed),
                "text.start.ms", Long.toString(startMillis),
                "text.interval.ms", Long.toString(intervalMillis),
                "text.lines", Long.toString(lines));
    }

    static Text of(Map<String, String> settings) {
        return new Text(
                number(settings, "text.seed"),
                number(settings, "text.start.ms"),
                number(settings, "text.interval.ms"),
                number(settings, "text.lines"));
    }

    static long number(Map<String, String> settings, String key) {
        return Long.parseLong(Objects.requireNonNull(settings.get(key), key));
    }
}
