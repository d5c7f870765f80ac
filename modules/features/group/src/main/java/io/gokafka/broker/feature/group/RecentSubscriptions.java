package io.gokafka.broker.feature.group;

import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.group.state.Group;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Remembers when running groups last subscribed to their quiet topics. The last commit of a quiet topic may be older than the retention, and that
 * offset must outlast a restart of the topic's only subscriber. Nothing is stored, so a new leader first watches for a while.
 *
 * <p>Threading: safe for use by several threads.
 */
final class RecentSubscriptions {
    private static final Duration NEW_LEADER_WATCHES = Duration.ofHours(1);

    private record Key(String group, String topic) {}

    private final Duration retention;
    private final CoordinatorClock clock;
    private final Map<Key, Long> lastSeen = new HashMap<>();
    private long watchedSince = Long.MAX_VALUE;

    RecentSubscriptions(Duration retention, CoordinatorClock clock) {
        this.retention = retention;
        this.clock = clock;
    }

    /** Called before each pass over all groups. */
    synchronized void beginPass() {
        watchedSince = Math.min(watchedSince, clock.millis());
        lastSeen.values().removeIf(time -> clock.isUnusedFor(retention, time));
    }

    /** Leadership has changed. */
    synchronized void reset() {
        watchedSince = Long.MAX_VALUE;
        lastSeen.clear();
    }

    /** Notes the group's subscription, and returns the topics that the group subscribes to or may lately have subscribed to. */
    synchronized Predicate<String> including(Group group, Predicate<String> subscribed) {
        long now = clock.millis();
        long quietBefore = now - retention.toMillis() / 2;
        group.offsets().forEach((partition, stored) -> {
            if (stored.offset().commitTime() < quietBefore && subscribed.test(partition.topic())) {
                lastSeen.put(new Key(group.name(), partition.topic()), now);
            }
        });
        boolean hasWatched = now - watchedSince >= Math.min(NEW_LEADER_WATCHES.toMillis(), retention.toMillis());
        return hasWatched ? subscribed.or(topic -> wasSeen(group.name(), topic)) : _ -> true;
    }

    private synchronized boolean wasSeen(String group, String topic) {
        return lastSeen.containsKey(new Key(group, topic));
    }
}
