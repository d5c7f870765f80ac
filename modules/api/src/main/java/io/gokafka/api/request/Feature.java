package io.gokafka.api.request;

/**
 * A versioned capability that a cluster uses only once all of its brokers support it.
 *
 * @param name {@link #LEVEL}, or the name of a Kafka feature such as {@code metadata.version}
 * @param oldest the oldest version that the broker supports; 0 if it can run without the feature
 * @param newest the newest version that the broker supports
 * @param used the version that the cluster uses, as far as the broker knows; 0 if it is disabled
 */
public record Feature(String name, int oldest, int newest, int used) {
    /** The name of the feature level, which determines what brokers may write to logs that other brokers read. */
    public static final String LEVEL = "gokafka.level";

    /**
     * {@link DescribeBroker} lists a feature with this name while the broker prevents the feature level from being raised automatically.
     */
    public static final String LEVEL_HOLD = "gokafka.level.hold";
}
