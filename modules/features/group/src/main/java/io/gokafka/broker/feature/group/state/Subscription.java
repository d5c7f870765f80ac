package io.gokafka.broker.feature.group.state;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A member's subscription.
 *
 * @param topics the topics that it names, which may not exist yet
 * @param pattern a {@code TopicPattern} for further topics
 * @param assignor the preferred assignor, if any
 */
public record Subscription(SortedSet<String> topics, Optional<String> pattern, Optional<String> assignor) {
    public Subscription {
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
    }

    /** A subscription to topics by name. */
    public static Subscription to(Collection<String> topics) {
        return new Subscription(new TreeSet<>(topics), Optional.empty(), Optional.empty());
    }

    /** Whether both subscribe to the same topics, regardless of the assignor. */
    public boolean hasSameTopics(Subscription other) {
        return topics.equals(other.topics) && pattern.equals(other.pattern);
    }
}
