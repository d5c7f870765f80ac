package io.gokafka.broker.coordinator;

/** Maps a key to a partition of a coordinator's topic. Stored state depends on this rule. */
public final class CoordinatorPartitioner {
    private CoordinatorPartitioner() {}

    /**
     * The partition whose leader coordinates the key.
     *
     * @param partitions how many partitions the topic has, 1 or more
     */
    public static int partitionFor(String key, int partitions) {
        // Kafka takes the absolute value, so a key with a negative hash code may have another partition there.
        return (key.hashCode() & 0x7fffffff) % partitions;
    }
}
