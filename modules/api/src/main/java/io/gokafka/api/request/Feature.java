package io.gokafka.api.request;

/**
 * Something that a cluster uses only once all of its brokers know it.
 *
 * @param name its name: {@link #LEVEL}, or that of a feature of Kafka, such as {@code metadata.version}
 * @param oldest the oldest version that the broker knows; 0 when it can do without
 * @param newest the newest version that the broker knows
 * @param used the version that the cluster uses, as far as the broker has heard; 0 when it does without
 */
public record Feature(String name, int oldest, int newest, int used) {
    /** The name of the feature level: what the cluster's brokers may write into logs that other brokers read. */
    public static final String LEVEL = "gokafka.level";

    /** {@link DescribeBroker} lists a feature of this name while the broker keeps the feature level from rising by itself. */
    public static final String LEVEL_HOLD = "gokafka.level.hold";
}
