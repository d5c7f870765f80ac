package io.gokafka.api.security;

import java.util.Locale;

/** What a quota limits, on each broker by itself. The names are Apache Kafka's. They are stored, so they never change. */
public enum QuotaType {
    /** Bytes a second that are produced. */
    PRODUCER_BYTE_RATE,
    /** Bytes a second that are consumed. */
    CONSUMER_BYTE_RATE,
    /** Percent of one core for requests. Each request counts as 0.1 ms, so 1 allows 100 requests a second. */
    REQUEST_PERCENTAGE,
    /** Partitions a second that are created or deleted. As in Kafka, a client may use eleven seconds' worth at once. */
    CONTROLLER_MUTATION_RATE,
    /** New connections a second from one IP address to the Kafka ports. The only quota of an IP address. */
    CONNECTION_CREATION_RATE;

    /** As Kafka's tools write it: {@code producer_byte_rate}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** How many bytes or requests a second a limit of 1 allows. */
    public int unit() {
        return this == REQUEST_PERCENTAGE ? 100 : 1;
    }
}
