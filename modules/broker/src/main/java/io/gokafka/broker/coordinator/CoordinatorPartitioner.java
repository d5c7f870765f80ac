package io.gokafka.broker.coordinator;

/** Maps a key to a partition of a coordinator's topic, by the rule of Apache Kafka's {@code partitionFor}. Stored state depends on this rule. */
public final class CoordinatorPartitioner {
    private CoordinatorPartitioner() {}

    /**
     * The partition whose leader coordinates the key.
     *
     * @param partitions how many partitions the topic has, 1 or more
     */
    public static int partitionFor(String key, int partitions) {
        // Kafka's Utils.abs: clears the sign, since Math.abs(Integer.MIN_VALUE) is negative.
        return (key.hashCode() & 0x7fffffff) % partitions;
    }
}
