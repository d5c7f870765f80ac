package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ListShareStates;
import io.gokafka.api.request.OpenShareState;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Gives a group a state in the topics of its {@code share.queue.topics}. A topic that is created again has no state until a member fetches. Its
 * jobs would wait and expire uncounted meanwhile.
 *
 * <p>Threading: for one worker; blocks.
 */
final class QueueTopics {
    private static final System.Logger LOG = System.getLogger(QueueTopics.class.getName());

    private record Use(String group, UUID topicId) {}

    private final ShareServices services;
    private final CoordinatorRuntime<ShareCoordinator> coordinators;
    private Set<Use> done = Set.of();

    QueueTopics(ShareServices services, CoordinatorRuntime<ShareCoordinator> coordinators) {
        this.services = services;
        this.coordinators = coordinators;
    }

    void look() throws InterruptedException {
        ClusterImage image = services.image();
        Set<Use> nowDone = new HashSet<>();
        for (Map.Entry<String, Map<String, String>> group : image.groupConfigs().entrySet()) {
            for (String name :
                    ShareGroupSetting.topics(group.getValue().getOrDefault(ShareGroupSetting.QUEUE_TOPICS.key(), ""))) {
                Optional<ClusterImage.Topic> topic =
                        image.topic(name).filter(_ -> isOwnAndFromTheStart(group.getKey(), image));
                if (topic.isPresent()) {
                    Use use = new Use(group.getKey(), topic.get().id());
                    if (done.contains(use) || open(use.group, topic.get())) {
                        nowDone.add(use);
                    }
                }
            }
        }
        done = nowDone;
    }

    private boolean isOwnAndFromTheStart(String group, ClusterImage image) {
        return coordinators
                        .leaderOf(group)
                        .filter(services.kernel().self()::equals)
                        .isPresent()
                && services.settings().configOf(image, group).autoOffsetReset()
                        instanceof ShareGroupConfig.OffsetReset.Earliest;
    }

    /** Opening with term 0 changes no state that exists. False when it has to be tried again. */
    private boolean open(String group, ClusterImage.Topic topic) throws InterruptedException {
        try {
            if (!services.calls().groupExists(group)) {
                return true; // the settings outlive a deleted group
            }
            Set<ShareState.Key> stored = services.calls().askState(group, new ListShareStates(group)).states().stream()
                    .map(ShareState::key)
                    .collect(Collectors.toSet());
            for (int partition = 0; partition < topic.partitionCount(); partition++) {
                ShareState.Key key = new ShareState.Key(group, topic.id(), partition);
                if (!stored.contains(key)) {
                    var _ = services.calls().askState(group, new OpenShareState(key, 0, OptionalLong.of(0)));
                }
            }
            return true;
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "a queue will get its state in {0} later: {1}",
                    topic.name(),
                    e.getMessage());
            return false;
        }
    }
}
