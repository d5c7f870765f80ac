package io.gokafka.broker.feature.share;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.OpenShareState;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates a group's state for the topics in its {@code share.queue.topics}. A recreated topic would otherwise have no state until a member
 * fetches, and its jobs would wait and expire uncounted.
 *
 * <p>Threading: one worker; blocks.
 */
final class QueueTopics {
    private static final System.Logger LOG = System.getLogger(QueueTopics.class.getName());

    private record Use(String group, UUID topicId) {}

    private record Listed(String group, String topic) {}

    private final ShareServices services;
    private final QueueMeter meter;
    private final CoordinatorRuntime<ShareCoordinator> coordinators;
    private Set<Use> done = Set.of();

    /** Each topic's ID when this broker first saw it in a group's list. A topic with a different ID is newer than the queue. */
    private Map<Listed, Optional<UUID>> firstSeen = Map.of();

    QueueTopics(ShareServices services, QueueMeter meter, CoordinatorRuntime<ShareCoordinator> coordinators) {
        this.services = services;
        this.meter = meter;
        this.coordinators = coordinators;
    }

    void check() throws InterruptedException {
        ClusterImage image = services.image();
        firstSeen = listed(image);
        Set<Use> nowDone = new HashSet<>();
        for (Map.Entry<Listed, Optional<UUID>> each : firstSeen.entrySet()) {
            String group = each.getKey().group;
            Optional<ClusterImage.Topic> topic =
                    image.topic(each.getKey().topic).filter(_ -> isOwnAndFromTheStart(group, image));
            if (topic.isPresent()) {
                Use use = new Use(group, topic.get().id());
                boolean isYounger = !each.getValue().equals(Optional.of(use.topicId));
                if (done.contains(use) || open(group, topic.get(), isYounger)) {
                    nowDone.add(use);
                }
            }
        }
        done = nowDone;
    }

    private Map<Listed, Optional<UUID>> listed(ClusterImage image) {
        Map<Listed, Optional<UUID>> all = new LinkedHashMap<>();
        image.groupConfigs().forEach((group, settings) -> {
            for (String name :
                    ShareGroupSetting.topics(settings.getOrDefault(ShareGroupSetting.QUEUE_TOPICS.key(), ""))) {
                Listed listed = new Listed(group, name);
                all.put(listed, firstSeen.getOrDefault(listed, image.topic(name).map(ClusterImage.Topic::id)));
            }
        });
        return all;
    }

    private boolean isOwnAndFromTheStart(String group, ClusterImage image) {
        return coordinators
                        .leaderOf(group)
                        .filter(services.kernel().self()::equals)
                        .isPresent()
                && services.settings().configOf(image, group).autoOffsetReset()
                        instanceof ShareGroupConfig.OffsetReset.Earliest;
    }

    /** Opening with term 0 leaves existing states alone. Returns false if it must be retried. */
    private boolean open(String group, ClusterImage.Topic topic, boolean isYoungerThanQueue)
            throws InterruptedException {
        try {
            if (!services.calls().groupExists(group)) {
                return true; // the settings outlive a deleted group
            }
            Set<ShareState.Key> stored = services.calls().askState(group, new ListShareStates(group)).states().stream()
                    .map(ShareState::key)
                    .collect(Collectors.toSet());
            List<ShareState.Key> missing = IntStream.range(0, topic.partitionCount())
                    .mapToObj(partition -> new ShareState.Key(group, topic.id(), partition))
                    .filter(key -> !stored.contains(key))
                    .toList();
            // Records that were deleted before their topic joined the queue do not count as expired.
            Map<ShareState.Key, Long> starts = isYoungerThanQueue
                    ? missing.stream().collect(Collectors.toMap(key -> key, _ -> 0L))
                    : meter.logStarts(missing);
            for (ShareState.Key key : missing) {
                Long start = starts.get(key);
                if (start != null) {
                    var _ = services.calls().askState(group, new OpenShareState(key, 0, OptionalLong.of(start)));
                }
            }
            return starts.size() == missing.size();
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Failed to initialize queue state for {0}; will retry: {1}",
                    topic.name(),
                    e.getMessage());
            return false;
        }
    }
}
