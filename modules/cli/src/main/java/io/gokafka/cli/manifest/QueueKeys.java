package io.gokafka.cli.manifest;

import io.gokafka.api.record.DeadLetter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The share group settings that have a short key in the file and a flag in {@code queues create}. */
public final class QueueKeys {
    public static final String ATTEMPTS = "share.delivery.count.limit";
    public static final String PAUSE = "share.retry.backoff.ms";
    public static final String MAX_PAUSE = "share.retry.backoff.max.ms";

    /** The setting for the key {@code topic}. */
    public static final String TOPICS = "share.queue.topics";

    /** The setting for the key {@code ordered-by-key}. */
    public static final String ORDERING = "share.ordering.mode";

    /** The value of {@link #ORDERING} for a queue that is ordered by key. */
    public static final String BY_KEY = "key";

    static final String UNORDERED = "none";
    static final String ORDERED_BY_KEY = "ordered-by-key";

    /** The settings by their short key. */
    static final SortedMap<String, String> SETTINGS = new TreeMap<>(Map.of(
            "attempts",
            ATTEMPTS,
            "pause",
            PAUSE,
            "max-pause",
            MAX_PAUSE,
            "dead-letter-topic",
            DeadLetter.TOPIC_SETTING));

    private QueueKeys() {}

    /** Whether a group with these settings is ordered by key. */
    public static boolean isOrdered(Map<String, String> settings) {
        return settings.getOrDefault(ORDERING, UNORDERED).strip().equals(BY_KEY);
    }

    /** The topics listed in a group's settings. */
    public static List<String> topicsIn(Map<String, String> settings) {
        return Stream.of(settings.getOrDefault(TOPICS, "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
