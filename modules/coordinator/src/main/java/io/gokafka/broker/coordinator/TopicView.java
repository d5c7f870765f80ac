package io.gokafka.broker.coordinator;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A coordinator's view of the cluster's topics. It may lag behind the cluster, but {@link CoordinatorRuntime#tick} does nothing until the
 * view is at least as recent as the broker's startup.
 *
 * <p>Threading: called from multiple threads, including state machine threads. No method may block.
 */
public interface TopicView {
    /** The topic's partition count; empty if there is no such topic. */
    OptionalInt partitionCount(String topic);

    /** Identifies the topic that currently has this name; empty if there is no such topic. */
    Optional<TopicMark> mark(String topic);

    /** Whether the topic is known to have been deleted. Never true for a topic that this view may not know about yet. */
    boolean isGone(TopicMark topic);

    /** The names of all topics. Returns the same instance as long as no topic has changed, so calls are cheap. */
    Set<String> names();

    /** Whether the topic is read-only because a link or a restore is filling it. */
    default boolean isReadOnlyCopy(String topic) {
        return false;
    }

    /**
     * Whether a restore in progress is filling the topic and replacing the offsets of active groups. Such a topic has not served any
     * records yet.
     */
    default boolean isBeingRestored(String topic) {
        return false;
    }

    /** Whether any restore in progress is filling the topic, even one that leaves the offsets of active groups alone. */
    default boolean isFilledByRestore(String topic) {
        return isBeingRestored(topic);
    }
}
