package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.Durability;
import java.time.Duration;
import java.util.List;

/** The settings for how logs are written. */
public final class LogKeys {
    public static final ConfigKey<Durability> DURABILITY = ConfigKey.choice(
            "durability",
            Durability.SYNC,
            "When a replica acknowledges a record. sync: after an fsync. os: once it is in the page cache, as with Kafka's defaults, so a power failure on a majority of replicas can lose acknowledged records.");

    public static final ConfigKey<Long> SEGMENT_BYTES = ConfigKey.bytes(
            "segment-bytes",
            "256MiB",
            1 << 20,
            1 << 30,
            "Maximum size of a log segment. A new segment is rolled when a batch would exceed it.");

    public static final ConfigKey<Duration> SEGMENT_AGE = ConfigKey.duration(
            "segment-age",
            "7d",
            Duration.ofMinutes(1),
            Duration.ofDays(3650),
            "Maximum time span of a log segment. A new segment is rolled when a batch is this much newer than the segment's first batch.");

    private LogKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(DURABILITY, SEGMENT_BYTES, SEGMENT_AGE);
    }
}
