package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicNames;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Topics of ten partitions each: that of committed offsets, and what a test adds. */
final class TestTopics implements TopicView {
    private static final int PARTITIONS = 10;

    private final Map<String, UUID> ids = new ConcurrentHashMap<>(Map.of(TopicNames.CONSUMER_OFFSETS, new UUID(0, 1)));
    private final AtomicLong index = new AtomicLong(1);

    TestTopics(String... names) {
        for (String name : names) {
            create(name);
        }
    }

    void create(String name) {
        ids.put(name, new UUID(1, index.incrementAndGet()));
    }

    void delete(String name) {
        ids.remove(name);
        index.incrementAndGet();
    }

    /** The broker knows a topic as of then, and nothing later. */
    void show(String name, TopicMark topic) {
        ids.put(name, topic.id());
        index.set(topic.index());
    }

    @Override
    public OptionalInt partitionCount(String topic) {
        return ids.containsKey(topic) ? OptionalInt.of(PARTITIONS) : OptionalInt.empty();
    }

    @Override
    public Optional<TopicMark> mark(String topic) {
        return Optional.ofNullable(ids.get(topic)).map(id -> new TopicMark(id, index.get()));
    }

    @Override
    public boolean isGone(TopicMark topic) {
        return topic.index() <= index.get() && !ids.containsValue(topic.id());
    }

    @Override
    public Set<String> names() {
        return Set.copyOf(ids.keySet());
    }
}
