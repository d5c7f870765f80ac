package io.gokafka.broker.metadata;

import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.topic.TopicConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Topics as they would be after one change of the metadata, for {@link MetadataPart#checkPlan}. Immutable.
 *
 * @param topics the new and the changed topics
 * @param defaults the settings of brokers after the change
 * @param usual the retention of a topic that sets none, by this broker's configuration file
 * @param isRestore whether the topics come back from a backup, with the settings that they had
 */
public record TopicPlan(List<Topic> topics, BrokerConfigs defaults, TopicConfig.Retention usual, boolean isRestore) {
    /** Any change but a restore. */
    public TopicPlan(List<Topic> topics, BrokerConfigs defaults, TopicConfig.Retention usual) {
        this(topics, defaults, usual, false);
    }

    /**
     * One topic.
     *
     * @param factors for each partition, the replication factor after the moves that are under way
     * @param configs the topic's own settings
     */
    public record Topic(String name, List<Integer> factors, Map<String, String> configs) {
        /** A topic whose partitions have the same factor. */
        public Topic(String name, int partitions, int factor, Map<String, String> configs) {
            this(name, Collections.nCopies(partitions, factor), configs);
        }

        /** A topic as it is. */
        public static Topic of(ClusterImage.Topic topic) {
            return new Topic(
                    topic.name(),
                    topic.placements().stream()
                            .map(each -> each.isMoving() ? each.replicas().size() : each.factor())
                            .toList(),
                    topic.configs());
        }

        /** With other settings. */
        public Topic with(Map<String, String> newConfigs) {
            return new Topic(name, factors, newConfigs);
        }

        /** With at least so many partitions. New partitions take the factor of the first partition. */
        public Topic grownTo(int partitions) {
            List<Integer> more = new ArrayList<>(factors);
            more.addAll(Collections.nCopies(Math.max(0, partitions - factors.size()), factors.getFirst()));
            return new Topic(name, List.copyOf(more), configs);
        }

        Topic withFactor(int partition, int factor) {
            List<Integer> changed = new ArrayList<>(factors);
            changed.set(partition, factor);
            return new Topic(name, List.copyOf(changed), configs);
        }
    }

    /** Asks all features about topics under the present defaults. Throws the {@link io.gokafka.api.request.RequestException} of a feature that refuses. */
    public static void check(ClusterImage before, List<Topic> topics, TopicConfig.Retention usual) {
        new TopicPlan(topics, before.brokerConfigs(), usual).check(before);
    }

    /** Asks all features. Throws as the static method does. */
    public void check(ClusterImage before) {
        MetadataParts.INSTALLED.forEach(part -> part.checkPlan(before, this));
    }
}
