package io.gokafka.api.request;

import io.gokafka.api.config.Quantities;
import java.time.Duration;
import java.util.Locale;

/** What an operator can limit for the topics whose names begin with a prefix. The names are stored, so they never change. */
public enum PrefixLimit {
    /** The most partitions of all those topics together; 0 or more. Replicas do not count. */
    MAX_PARTITIONS,
    /** The most bytes of all those topics together, on disk and in tiered storage; 0 or more. Each partition counts once, whatever its replicas. */
    MAX_BYTES,
    /** The longest {@code retention.ms} of each topic, in milliseconds; 1 or more. */
    MAX_RETENTION,
    /** The lowest replication factor of each topic; 1 or more. */
    MIN_REPLICATION_FACTOR;

    /** As commands and files write the limit: {@code max-partitions}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A value of this limit as commands and files write the value: {@code 50GiB}, {@code 30d}, {@code 3}. */
    public String text(long value) {
        return switch (this) {
            case MAX_PARTITIONS, MIN_REPLICATION_FACTOR -> Long.toString(value);
            case MAX_BYTES -> Quantities.bytesText(value);
            case MAX_RETENTION -> Quantities.durationText(Duration.ofMillis(value));
        };
    }
}
