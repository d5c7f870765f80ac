package io.gokafka.pipeline;

import java.time.Duration;
import java.util.List;

/** The topics that the applications write. Keys and values are text. */
public final class Topics {
    /** From the connector: the lines, by author. */
    public static final String LINES = "lines";

    /** From the connector: a tag for some of the lines, with the line's author and timestamp. */
    public static final String TAGS = "tags";

    /** From Streams, for each word of each line: how often the word has occurred so far. */
    public static final String WORD_COUNTS = "word-counts";

    /** From Streams, for each line: how many lines its author has in the {@link #WINDOW} so far. The key is AUTHOR@START. */
    public static final String WINDOW_COUNTS = "window-counts";

    /** From Streams, for each tag: the tag and its line, by author. */
    public static final String TAGGED_LINES = "tagged-lines";

    /** All of them. */
    public static final List<String> ALL = List.of(LINES, TAGS, WORD_COUNTS, WINDOW_COUNTS, TAGGED_LINES);

    /** The length of the tumbling windows. */
    public static final Duration WINDOW = Duration.ofSeconds(10);

    private Topics() {}
}
