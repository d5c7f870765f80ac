package io.gokafka.client;

import io.gokafka.client.cluster.TopicView;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Chooses the partition for a topic's keyless records. To fill batches, it sticks to one partition until a batch is full, and then picks
 * another at random among those with a leader (KIP-480).
 *
 * <p><b>Threading.</b> Thread-safe.
 */
final class StickyPartition {
    private final RandomGenerator random;
    private final int batchSize;
    private int current = -1;
    private long bytes;

    StickyPartition(RandomGenerator random, int batchSize) {
        this.random = random;
        this.batchSize = batchSize;
    }

    /** The partition for a record of this size in bytes. */
    synchronized int next(TopicView topic, int size) {
        bytes += size;
        if (bytes > batchSize || current < 0 || current >= topic.partitions()) {
            current = pick(topic);
            bytes = size;
        }
        return current;
    }

    private int pick(TopicView topic) {
        int[] available = IntStream.range(0, topic.partitions())
                .filter(p -> topic.leader(p).isPresent())
                .toArray();
        return available.length == 0 ? random.nextInt(topic.partitions()) : available[random.nextInt(available.length)];
    }
}
