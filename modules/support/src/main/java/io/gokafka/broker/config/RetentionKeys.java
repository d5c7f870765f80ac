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
    /** A typical limit for a partition. A value of a few bytes would delete all but the last segment, which 0 expresses more clearly. */
    private static final long USUAL_BYTES = 1L << 30;

    /** Milliseconds; -1 for no limit. */
    public static final ConfigKey<Long> RETENTION_TIME = new ConfigKey<>(
            "retention-time",
            "7d",
            "none, or a duration of at least 1ms",
            "How long to keep records. A segment is deleted once its newest record is older than this. Topics can override it with retention.ms.",
            text -> limit(text, span -> Quantities.duration(span, WEEK).toMillis()));

    /** Bytes; -1 for no limit. */
    public static final ConfigKey<Long> RETENTION_BYTES = new ConfigKey<>(
            "retention-bytes",
            NONE,
            "none, or a size of at least 0 bytes",
            "Amount of data to keep per partition. The oldest segment is deleted whenever the remaining ones add up to at least this size. Topics can override it with retention.bytes.",
            text -> limit(text, bytes -> Quantities.bytes(bytes, USUAL_BYTES)));

    public static final ConfigKey<Duration> CHECK_INTERVAL = ConfigKey.duration(
            "retention-check-interval",
            "5m",
            Duration.ofMillis(100),
            Duration.ofDays(1),
            "How often a partition leader checks for segments to delete.");

    public static final ConfigKey<Duration> COMPACTION_CHECK_INTERVAL = ConfigKey.duration(
            "compaction-check-interval",
            "15s",
            Duration.ofMillis(100),
            Duration.ofDays(1),
            "How often the leader of a compacted partition checks for segments to compact. If retention-check-interval is shorter, that is used instead.");

    public static final ConfigKey<Duration> PRODUCER_ID_EXPIRATION = ConfigKey.duration(
            "producer-id-expiration",
            "1d",
            Duration.ofSeconds(1),
            Duration.ofDays(365),
            "How long a partition keeps the state of an idle idempotent producer. After that, its next batch is treated as coming from a new producer.");

    public static final ConfigKey<Long> COMPACTION_MEMORY = ConfigKey.bytes(
                    "compaction-memory",
                    "64MiB",
                    1 << 20,
                    4L << 30,
                    "Memory for the keys of the log being compacted, at 32 bytes per key. Logs with more keys are compacted in several passes.")
            .followingHeap();

    public static final ConfigKey<Long> COMPACTION_RATE = ConfigKey.bytes(
            "compaction-rate",
            "128MiB",
            64 << 10,
            1L << 40,
            "Maximum compaction I/O per broker, in bytes per second, counting both reads and writes.");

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
