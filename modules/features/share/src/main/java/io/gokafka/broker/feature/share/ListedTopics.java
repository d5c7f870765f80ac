package io.gokafka.broker.feature.share;

import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.write.RetentionHolds;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The topics that groups list in {@code share.queue.topics}. Their time retention is left to {@link QueueRetention}.
 *
 * <p>Threading: thread-safe; does not block.
 */
final class ListedTopics implements RetentionHolds {
    private record Index(Map<String, Map<String, String>> settings, Map<String, Set<String>> groupsByTopic) {}

    private final Supplier<ClusterImage> image;
    private volatile Index index = new Index(Map.of(), Map.of());

    ListedTopics(Supplier<ClusterImage> image) {
        this.image = image;
    }

    @Override
    public OptionalLong maxAgeMillis(String topic) {
        return groupsByTopic().containsKey(topic)
                ? OptionalLong.of(image.get().maxRetentionMillis(topic))
                : OptionalLong.empty();
    }

    /** The groups that list each topic. Neither has to exist, because settings outlive both. */
    @SuppressWarnings("ReferenceEquality") // images are immutable, so a change creates a new object
    Map<String, Set<String>> groupsByTopic() {
        Map<String, Map<String, String>> settings = image.get().groupConfigs();
        Index known = index;
        if (known.settings() != settings) {
            known = new Index(settings, invert(settings));
            index = known;
        }
        return known.groupsByTopic();
    }

    private static Map<String, Set<String>> invert(Map<String, Map<String, String>> settings) {
        Map<String, Set<String>> groups = new TreeMap<>();
        settings.forEach((group, own) -> {
            for (String topic : ShareGroupSetting.topics(own.getOrDefault(ShareGroupSetting.QUEUE_TOPICS.key(), ""))) {
                groups.computeIfAbsent(topic, _ -> new TreeSet<>()).add(group);
            }
        });
        return Collections.unmodifiableMap(groups);
    }
}
