package io.gokafka.broker.feature.share;

import io.gokafka.broker.feature.contract.DeadLetterOwner;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.write.RetentionHolds;
import io.gokafka.broker.security.access.Authorizer;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The topics that groups list in {@code share.queue.topics}. Their time retention is left to {@link QueueRetention}, unless the
 * user who listed a topic has no say in its retention.
 *
 * <p>Threading: thread-safe; does not block.
 */
final class ListedTopics implements RetentionHolds {
    private record Index(ClusterImage image, Map<String, Set<String>> groupsByTopic) {}

    private final Supplier<ClusterImage> image;
    private final Authorizer authorizer;
    private volatile Index index = new Index(ClusterImage.EMPTY, Map.of());

    ListedTopics(Supplier<ClusterImage> image, Authorizer authorizer) {
        this.authorizer = authorizer;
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
        ClusterImage present = image.get();
        Index known = index;
        if (known.image() != present) {
            known = new Index(present, invert(present.groupConfigs()));
            index = known;
        }
        return known.groupsByTopic();
    }

    private Map<String, Set<String>> invert(Map<String, Map<String, String>> settings) {
        Map<String, Set<String>> groups = new TreeMap<>();
        settings.forEach((group, own) -> {
            Optional<DeadLetterOwner> owner = DeadLetterOwner.of(ShareGroupSetting.QUEUE_TOPICS, own);
            for (String topic : ShareGroupSetting.topics(own.getOrDefault(ShareGroupSetting.QUEUE_TOPICS.key(), ""))) {
                if (owner.stream()
                        .allMatch(user -> DeadLetterOwner.mayHoldRetention(authorizer, user.context(), topic))) {
                    groups.computeIfAbsent(topic, _ -> new TreeSet<>()).add(group);
                }
            }
        });
        return Collections.unmodifiableMap(groups);
    }
}
