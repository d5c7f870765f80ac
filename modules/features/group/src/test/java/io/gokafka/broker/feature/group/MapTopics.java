package io.gokafka.broker.feature.group;

import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.feature.group.config.GroupOverrides;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/** Topics of a test, with their partition counts, as some broker knows them. Not thread-safe. */
final class MapTopics implements TopicView, GroupOverrides {
    private final Map<String, Integer> counts;

    /** How often a topic of the name was deleted. */
    private final Map<String, Integer> deletions = new HashMap<>();

    /** Settings of groups, by their names. */
    final Map<String, Map<String, String>> configs = new HashMap<>();

    /** The names of the topics that are copies of a link. */
    final Set<String> copies = new HashSet<>();

    /** The names of the topics that a restore fills. */
    final Set<String> restoring = new HashSet<>();

    private long index = 1;

    MapTopics(Map<String, Integer> counts) {
        this.counts = counts;
    }

    /** What a broker knows that hears no more. */
    MapTopics copy() {
        MapTopics copy = new MapTopics(new HashMap<>(counts));
        copy.follow(this);
        return copy;
    }

    /** Knows what the other one knows. */
    void follow(MapTopics other) {
        counts.clear();
        counts.putAll(other.counts);
        deletions.putAll(other.deletions);
        copies.clear();
        copies.addAll(other.copies);
        restoring.clear();
        restoring.addAll(other.restoring);
        index = other.index;
    }

    void create(String topic, int partitions) {
        counts.put(topic, partitions);
        index++;
    }

    void delete(String topic) {
        counts.remove(topic);
        deletions.merge(topic, 1, Integer::sum);
        index++;
    }

    @Override
    public OptionalInt partitionCount(String topic) {
        return counts.containsKey(topic) ? OptionalInt.of(counts.get(topic)) : OptionalInt.empty();
    }

    @Override
    public Optional<TopicMark> mark(String topic) {
        return counts.containsKey(topic) ? Optional.of(new TopicMark(id(topic), index)) : Optional.empty();
    }

    @Override
    public boolean isGone(TopicMark topic) {
        return topic.index() <= index && counts.keySet().stream().noneMatch(name -> id(name).equals(topic.id()));
    }

    @Override
    public boolean isReadOnlyCopy(String topic) {
        return copies.contains(topic);
    }

    @Override
    public boolean isBeingRestored(String topic) {
        return restoring.contains(topic);
    }

    @Override
    public Set<String> names() {
        return Set.copyOf(counts.keySet());
    }

    @Override
    public Map<String, String> configsOf(String group) {
        return configs.getOrDefault(group, Map.of());
    }

    private UUID id(String topic) {
        String life = topic + " " + deletions.getOrDefault(topic, 0);
        return UUID.nameUUIDFromBytes(life.getBytes(StandardCharsets.UTF_8));
    }
}
