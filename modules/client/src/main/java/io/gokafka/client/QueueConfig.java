package io.gokafka.client;

import java.util.List;

/**
 * The settings of a {@link QueueConsumer}. Locks, retries, dead letters and a new group's starting position are group settings; see {@link
 * Groups#alterSettings}.
 *
 * {@snippet :
 * QueueConfig config = QueueConfig.of("billing", "orders", "refunds");
 * }
 *
 * @param group the share group, whose members share the records
 * @param topics the topics to receive from; the consumer waits for any that do not exist yet
 * @param fetchMaxBytes the maximum bytes in one broker response, 1 or more; one batch is returned regardless of its size
 */
public record QueueConfig(String group, List<String> topics, int fetchMaxBytes) {
    private static final int DEFAULT_FETCH_BYTES = 4 << 20;

    /** Throws {@link IllegalArgumentException} for an invalid value. */
    public QueueConfig {
        topics = List.copyOf(topics);
        Require.that(!group.isEmpty(), "group must not be empty: specify the share group name");
        Require.that(!topics.isEmpty(), "topics must not be empty: specify at least one topic");
        Require.inRange("fetchMaxBytes", fetchMaxBytes, 1, Integer.MAX_VALUE);
    }

    /** Receives from these topics as a member of this share group, with at most 4 MiB per response. */
    public static QueueConfig of(String group, String... topics) {
        return new QueueConfig(group, List.of(topics), DEFAULT_FETCH_BYTES);
    }

    /** A copy with a different size limit per response. */
    public QueueConfig withFetchMaxBytes(int bytes) {
        return new QueueConfig(group, topics, bytes);
    }
}
