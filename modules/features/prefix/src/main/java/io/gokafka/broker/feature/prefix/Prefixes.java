package io.gokafka.broker.feature.prefix;

import io.gokafka.broker.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * All prefixes that have limits. Immutable.
 *
 * @param isAnyFull saves a search for each batch
 */
record Prefixes(NavigableMap<String, Prefix> byName, boolean isAnyFull) {
    static final Prefixes NONE = new Prefixes(Collections.emptyNavigableMap(), false);

    /** Bounds the size of the metadata and the number of metric series. */
    static final int MAX_PREFIXES = 1_000;

    static Prefixes of(ClusterImage image) {
        return image.part(Prefixes.class).orElse(NONE);
    }

    Collection<Prefix> all() {
        return byName.values();
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    /** An unknown prefix has no limits. */
    Prefix get(String name) {
        return byName.getOrDefault(name, new Prefix(name, Map.of(), 0));
    }

    Prefixes with(Prefix prefix) {
        NavigableMap<String, Prefix> changed = new TreeMap<>(byName);
        if (prefix.limits().isEmpty()) {
            changed.remove(prefix.name());
        } else {
            changed.put(prefix.name(), prefix);
        }
        return new Prefixes(
                Collections.unmodifiableNavigableMap(changed),
                changed.values().stream().anyMatch(Prefix::isFull));
    }

    /** The prefixes that cover a topic, longest first. */
    List<Prefix> covering(String topic) {
        List<Prefix> found = new ArrayList<>();
        Map.Entry<String, Prefix> candidate = byName.floorEntry(topic);
        while (candidate != null) {
            String name = candidate.getKey();
            if (topic.startsWith(name)) {
                found.add(candidate.getValue());
                candidate = byName.lowerEntry(name);
            } else {
                // A prefix of the topic that sorts before the candidate is a prefix of the candidate too.
                candidate =
                        byName.floorEntry(topic.substring(0, Arrays.mismatch(topic.toCharArray(), name.toCharArray())));
            }
        }
        return found;
    }

    /** The topics of each prefix, in the order of the prefixes. Internal topics have no limits. */
    Map<Prefix, List<ClusterImage.Topic>> topicsIn(ClusterImage image) {
        if (isEmpty()) {
            return Map.of();
        }
        Map<Prefix, List<ClusterImage.Topic>> topics = new TreeMap<>(Comparator.comparing(Prefix::name));
        all().forEach(prefix -> topics.put(prefix, new ArrayList<>()));
        for (ClusterImage.Topic topic : image.topics().values()) {
            if (!topic.isInternal()) {
                covering(topic.name())
                        .forEach(prefix ->
                                Objects.requireNonNull(topics.get(prefix)).add(topic));
            }
        }
        return Collections.unmodifiableMap(topics);
    }
}
