package io.gokafka.broker.feature.group;

import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.group.state.Group;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Remembers when active groups last subscribed to their idle topics. The last commit for an idle topic may be older than the retention
 * period, and it must survive a restart of the topic's only subscriber. Nothing is stored, so a new leader observes for a while first.
 *
 * <p>Threading: thread-safe.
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

    /** Call after a leadership change. */
    synchronized void reset() {
        watchedSince = Long.MAX_VALUE;
        lastSeen.clear();
    }

    /** Records the group's subscription, and returns the topics that it subscribes to or may have subscribed to recently. */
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
