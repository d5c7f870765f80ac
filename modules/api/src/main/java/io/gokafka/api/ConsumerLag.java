package io.gokafka.api;

/** How far a consumer group is behind in a partition. The commands, the console and the metrics all use this definition. */
public final class ConsumerLag {
    private ConsumerLag() {}

    /**
     * The number of offsets that the group can still read. Deleted records do not count. The arguments need not be of one instant.
     *
     * @param committed the group's committed offset
     * @param logStart the first offset of the log
     * @param highWatermark the offset after the last committed record
     * @return 0 or more
     */
    public static long of(long committed, long logStart, long highWatermark) {
        return Math.max(0, highWatermark - Math.max(committed, logStart));
    }
}
