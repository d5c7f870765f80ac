package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.PartitionServices;
import io.gokafka.broker.topic.TopicConfig;
import java.util.Map;

/**
 * Opens the stores of partitions and ties them to what listens to them; they do not take part in their groups yet.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class PartitionFactory {
    /** Opens the partitions of an internal topic. */
    public interface Opener {
        /** Opens the store of one partition. Leaves the store closed when it throws. */
        HostedPartition open(TopicPartition name, LogId id, Storage storage, LogConfig config);
    }

    private final Storage storage;
    private final TopicConfig defaults;
    private final PartitionServices services;
    private final Map<String, Opener> internalTopics;
    private final LeaderReports reports;

    /** Makes one. */
    public PartitionFactory(
            Storage storage,
            TopicConfig defaults,
            PartitionServices services,
            Map<String, Opener> internalTopics,
            LeaderReports reports) {
        this.storage = storage;
        this.defaults = defaults;
        this.services = services;
        this.internalTopics = Map.copyOf(internalTopics);
        this.reports = reports;
    }

    /** The settings of a topic, over this broker's defaults. */
    public TopicConfig configOf(ClusterImage.Topic topic) {
        return TopicConfig.of(topic.configs(), defaults);
    }

    /** Opens the store of a partition of any kind. */
    HostedPartition create(ClusterImage.Topic topic, int number) {
        TopicConfig config = configOf(topic);
        TopicPartition name = new TopicPartition(topic.name(), number);
        LogId id = ClusterImage.logId(topic, number);
        Opener internal = internalTopics.get(topic.name());
        HostedPartition partition = internal == null
                ? Partition.create(name, id, storage, config, services)
                : internal.open(name, id, storage, config.log());
        partition.replica().addRoleListener(role -> report(topic, number, role));
        return partition;
    }

    /** Tells the cluster when this broker takes the lead. */
    private void report(ClusterImage.Topic topic, int partition, Role role) {
        if (role instanceof Role.Leader leader) {
            reports.add(new ReportLeaders.Led(topic.id(), partition, leader.term()));
        }
    }
}
