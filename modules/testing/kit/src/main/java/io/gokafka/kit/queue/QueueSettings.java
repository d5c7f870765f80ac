package io.gokafka.kit.queue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings that decide what a queue promises, as the test has sent them. Other settings have their defaults. */
public record QueueSettings(Map<String, String> group, Map<String, String> topic) {
    private static final String ORDERING_MODE = "share.ordering.mode";

    /** The topic's delay. */
    public Duration delay() {
        return millis(topic, "delivery.delay.ms", "0");
    }

    /** Whether the group has a dead-letter topic. */
    public boolean hasLetters() {
        return !group.getOrDefault("errors.deadletterqueue.topic.name", "").isEmpty();
    }

    /** The same with the promise of an ordered queue. A control is judged by that promise, but does not send the setting. */
    public QueueSettings orderedByKey() {
        Map<String, String> ordered = new TreeMap<>(group);
        ordered.put(ORDERING_MODE, "key");
        return new QueueSettings(ordered, topic);
    }

    boolean isOrderedByKey() {
        return "key".equals(group.get(ORDERING_MODE));
    }

    Duration lockDuration() {
        return millis(group, "share.record.lock.duration.ms", "30000");
    }

    boolean hasCopies() {
        return Boolean.parseBoolean(group.get("errors.deadletterqueue.copy.record.enable"));
    }

    int deliveryLimit() {
        return Integer.parseInt(group.getOrDefault("share.delivery.count.limit", "5"));
    }

    Duration backoffAfter(int deliveryCount) {
        Duration doubled = millis(group, "share.retry.backoff.ms", "0").multipliedBy(1L << (deliveryCount - 1));
        return Collections.min(List.of(doubled, millis(group, "share.retry.backoff.max.ms", "300000")));
    }

    private static Duration millis(Map<String, String> settings, String key, String otherwise) {
        return Duration.ofMillis(Long.parseLong(settings.getOrDefault(key, otherwise)));
    }
}
