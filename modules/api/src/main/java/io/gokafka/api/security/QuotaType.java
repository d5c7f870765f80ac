package io.gokafka.api.security;

import java.util.Locale;

/** What a quota limits, separately on each broker. The names are Apache Kafka's, and never change because they are stored. */
public enum QuotaType {
    /** Bytes produced per second. */
    PRODUCER_BYTE_RATE,
    /** Bytes consumed per second. */
    CONSUMER_BYTE_RATE,
    /** Request time, as a percentage of one core. Each request counts as 0.1 ms, so 1 allows 100 requests per second. */
    REQUEST_PERCENTAGE,
    /** Partitions created or deleted per second. As in Kafka, a client may use eleven seconds' worth in a burst. */
    CONTROLLER_MUTATION_RATE,
    /** New connections per second from one IP address to the Kafka ports. This is the only quota for IP addresses. */
    CONNECTION_CREATION_RATE;

    /** The name in Kafka's tools, such as {@code producer_byte_rate}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** How many bytes or requests per second a limit of 1 allows. */
    public int unit() {
        return this == REQUEST_PERCENTAGE ? 100 : 1;
    }
}
