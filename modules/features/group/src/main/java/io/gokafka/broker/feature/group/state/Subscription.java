package io.gokafka.broker.feature.group.state;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a member wants.
 *
 * @param topics the topics that it names; they may not exist yet
 * @param pattern the {@code TopicPattern} of more topics
 * @param assignor who shall assign; empty when it does not mind
 */
public record Subscription(SortedSet<String> topics, Optional<String> pattern, Optional<String> assignor) {
    public Subscription {
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
    }

    /** Some topics by name. */
    public static Subscription to(Collection<String> topics) {
        return new Subscription(new TreeSet<>(topics), Optional.empty(), Optional.empty());
    }

    /** Whether the same topics are wanted, whoever assigns. */
    public boolean hasSameTopics(Subscription other) {
        return topics.equals(other.topics) && pattern.equals(other.pattern);
    }
}
