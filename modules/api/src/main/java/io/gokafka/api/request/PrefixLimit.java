package io.gokafka.api.request;

import io.gokafka.api.config.Quantities;
import java.time.Duration;
import java.util.Locale;

/** The limits that an operator can set on the topics with a name prefix. The names are stored, so they never change. */
public enum PrefixLimit {
    /** The maximum total number of partitions, 0 or more. Replicas do not count. */
    MAX_PARTITIONS,
    /**
     * The maximum total size in bytes, on disk and in tiered storage, 0 or more. Each partition counts once, regardless of its replicas.
     */
    MAX_BYTES,
    /** The maximum {@code retention.ms} of each topic, in milliseconds, 1 or more. */
    MAX_RETENTION,
    /** The minimum replication factor of each topic, 1 or more. */
    MIN_REPLICATION_FACTOR;

    /** The limit's name in commands and files, such as {@code max-partitions}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Formats a value as it appears in commands and files, such as {@code 50GiB}, {@code 30d} or {@code 3}. */
    public String text(long value) {
        return switch (this) {
            case MAX_PARTITIONS, MIN_REPLICATION_FACTOR -> Long.toString(value);
            case MAX_BYTES -> Quantities.bytesText(value);
            case MAX_RETENTION -> Quantities.durationText(Duration.ofMillis(value));
        };
    }
}
