package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import java.util.Collection;

/**
 * Is notified when a consumer's group assigns or revokes partitions.
 *
 * <p><b>Threading.</b> Called from within {@code poll} and {@code close}, on the caller's thread. It may use the consumer, for example to
 * commit.
 *
 * {@snippet :
 * RebalanceListener listener = new RebalanceListener() {
 *     @Override
 *     public void onAssigned(Collection<TopicPartition> partitions) {
 *         System.err.println("reads " + partitions);
 *     }
 * };
 * }
 */
public interface RebalanceListener {
    /** Called when these partitions have been assigned. */
    default void onAssigned(Collection<TopicPartition> partitions) {}

    /** Called when these partitions are being revoked. No other member has them yet, so this is the time to commit. */
    default void onRevoked(Collection<TopicPartition> partitions) {}

    /** Called when these partitions were lost. Other members may already have them, so commits are rejected. */
    default void onLost(Collection<TopicPartition> partitions) {
        onRevoked(partitions);
    }
}
