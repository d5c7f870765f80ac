package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;

/** What is deleted or compacted, and when. */
public final class RetentionKeys {
    private static final String NONE = "none";
    private static final Duration WEEK = Duration.ofDays(7);
    /** Of a partition: a few bytes would delete all but the last segment, which 0 says clearly. */
    private static final long USUAL_BYTES = 1L << 30;

    /** Milliseconds; -1 for no limit. */
    public static final ConfigKey<Long> RETENTION_TIME = new ConfigKey<>(
            "retention-time",
            "7d",
            "none, or a time span of 1ms or more",
            "A segment is deleted when its newest record is older than this. A topic's retention.ms overrides"
                    + " this setting.",
            text -> limit(text, span -> Quantities.duration(span, WEEK).toMillis()));

    /** Bytes; -1 for no limit. */
    public static final ConfigKey<Long> RETENTION_BYTES = new ConfigKey<>(
            "retention-bytes",
            NONE,
            "none, or 0 bytes or more",
            "A partition's oldest segment is deleted while the other segments have at least this size. A"
                    + " topic's retention.bytes overrides this setting.",
            text -> limit(text, bytes -> Quantities.bytes(bytes, USUAL_BYTES)));

    public static final ConfigKey<Duration> CHECK_INTERVAL = ConfigKey.duration(
            "retention-check-interval",
            "5m",
            Duration.ofMillis(100),
            Duration.ofDays(1),
            "How often a partition's leader looks for segments to delete.");

    public static final ConfigKey<Duration> COMPACTION_CHECK_INTERVAL = ConfigKey.duration(
            "compaction-check-interval",
            "15s",
            Duration.ofMillis(100),
            Duration.ofDays(1),
            "How often the leader of a compacted partition looks for segments to compact. A shorter"
                    + " retention-check-interval overrides this setting.");

    public static final ConfigKey<Duration> PRODUCER_ID_EXPIRATION = ConfigKey.duration(
            "producer-id-expiration",
            "1d",
            Duration.ofSeconds(1),
            Duration.ofDays(365),
            "A partition forgets an idempotent producer that is idle for this long. The producer's next batch"
                    + " counts as that of a new producer.");

    public static final ConfigKey<Long> COMPACTION_MEMORY = ConfigKey.bytes(
            "compaction-memory",
            "64MiB",
            1 << 20,
            4L << 30,
            "Memory for the keys of the log that is being compacted, at 32 bytes per key. More keys take more"
                    + " passes.");

    public static final ConfigKey<Long> COMPACTION_RATE = ConfigKey.bytes(
            "compaction-rate",
            "128MiB",
            64 << 10,
            1L << 40,
            "The most bytes a second that a broker's compaction reads and writes together.");

    private RetentionKeys() {}

    private static long limit(String text, ToLongFunction<String> quantity) {
        if (text.equals(NONE)) {
            return -1;
        }
        long value = quantity.applyAsLong(text);
        if (value < 0) {
            throw new IllegalArgumentException("'" + text + "' is out of range");
        }
        return value;
    }

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(
                RETENTION_TIME,
                RETENTION_BYTES,
                CHECK_INTERVAL,
                PRODUCER_ID_EXPIRATION,
                COMPACTION_CHECK_INTERVAL,
                COMPACTION_MEMORY,
                COMPACTION_RATE);
    }
}
