package io.gokafka.broker.coordinator;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What a coordinator knows of the cluster's topics. The view may lag behind the cluster, but {@link CoordinatorRuntime#tick} waits until the view is
 * as new as the broker's start.
 *
 * <p>Threading: called by several threads, among them the threads of state machines. No method may block.
 */
public interface TopicView {
    /** How many partitions the topic has; empty when there is no such topic. */
    OptionalInt partitionCount(String topic);

    /** The topic that has the name at present; empty when there is no such topic. */
    Optional<TopicMark> mark(String topic);

    /** Whether the topic is known to be deleted: never of one that this view may not have heard of yet. */
    boolean isGone(TopicMark topic);

    /** The names of all topics; the very same object as long as no topic has changed, so that asking is cheap. */
    Set<String> names();

    /** Whether a topic is a read-only copy of a link. */
    default boolean isCopy(String topic) {
        return false;
    }

    /** Whether a running restore fills the topic and replaces the offsets of running groups. Such a topic has served no record yet. */
    default boolean isBeingRestored(String topic) {
        return false;
    }
}
