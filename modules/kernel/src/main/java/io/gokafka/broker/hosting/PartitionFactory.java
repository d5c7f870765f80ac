package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.write.PartitionServices;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicConfig;
import java.util.function.Function;

/**
 * Opens partition stores and adds their listeners. The replicas do not join their groups yet.
 *
 * <p>Threading: thread-safe.
 */
public final class PartitionFactory {
    private final Storage storage;
    private final Function<ClusterImage.Topic, TopicConfig> configs;
    private final PartitionServices services;
    private final InternalTopics internalTopics;
    private final LeaderReports reports;

    /** Creates the factory. {@code configs} returns a topic's settings merged with this broker's current defaults. */
    public PartitionFactory(
            Storage storage,
            Function<ClusterImage.Topic, TopicConfig> configs,
            PartitionServices services,
            InternalTopics internalTopics,
            LeaderReports reports) {
        this.storage = storage;
        this.configs = configs;
        this.services = services;
        this.internalTopics = internalTopics;
        this.reports = reports;
    }

    /** A topic's settings merged with this broker's defaults. */
    public TopicConfig configOf(ClusterImage.Topic topic) {
        return configs.apply(topic);
    }

    /**
     * Opens the store for any kind of partition. Rejects an internal topic whose feature is missing, because as an ordinary partition it
     * would lose the feature's state to retention.
     *
     * @param image the metadata that has the topic
     */
    HostedPartition create(ClusterImage.Topic topic, int number, ClusterImage image) {
        TopicConfig config = configOf(topic);
        TopicPartition name = new TopicPartition(topic.name(), number);
        LogId id = ClusterImage.logId(topic, number);
        HostedPartition partition = topic.isInternal()
                ? opener(topic, image).open(name, id, storage, config.log())
                : image.copies().isReadOnly(topic.id())
                        ? Partition.createCopy(name, id, storage, config, services)
                        : Partition.create(name, id, storage, config, services);
        partition.replica().addRoleListener(role -> report(topic, number, role));
        return partition;
    }

    private InternalTopic.Opener opener(ClusterImage.Topic topic, ClusterImage image) {
        return image.level().includes(FeatureLevel.BASE)
                ? internalTopics.require(topic.name()).opener()
                : DormantPartition::open;
    }

    /** Notifies the cluster when this broker becomes leader. */
    private void report(ClusterImage.Topic topic, int partition, Role role) {
        if (role instanceof Role.Leader leader) {
            reports.add(new ReportLeaders.Led(topic.id(), partition, leader.term()));
        }
    }
}
