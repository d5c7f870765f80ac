package io.gokafka.cli.command.groups;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.GokafkaClient;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Share group lookups that several commands use. */
public final class ShareGroups {
    private ShareGroups() {}

    /** A group's type; empty if it does not exist. */
    public static Optional<GroupType> typeOf(GokafkaClient client, String group) {
        try {
            return Optional.of(client.groups().describe(group).type());
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_GROUP) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public static boolean isShareGroup(GokafkaClient client, String group) {
        return typeOf(client, group).equals(Optional.of(GroupType.SHARE));
    }

    public static QueueViews.Queue describe(GokafkaClient client, DescribeGroup.Result group) {
        return new QueueViews.Queue(
                group,
                client.queues().figures(group.name()),
                ownSetting(client, group.name(), "errors.deadletterqueue.topic.name"),
                InstantSource.system().millis(),
                Map.of());
    }

    /** Also fetches the keys with the largest backlogs, if the user may read them. */
    public static QueueViews.Queue describeWithKeys(GokafkaClient client, DescribeGroup.Result group) {
        QueueViews.Queue queue = describe(client, group);
        Map<QueueFigures, BlockingKey> keys = new HashMap<>();
        KeyWaitViews.shown(queue.partitions())
                .forEach(each -> BlockingKey.read(client, each).ifPresent(key -> keys.put(each, key)));
        return new QueueViews.Queue(group, queue.partitions(), queue.deadLetterTopic(), queue.now(), keys);
    }

    static Map<TopicPartition, CommittedOffset> startOffsets(GokafkaClient client, String group) {
        return client.queues().figures(group).stream()
                .collect(Collectors.toMap(ShareGroups::partition, each -> CommittedOffset.of(each.startOffset())));
    }

    /** Sets the group's start offset in the partitions that it has not used yet, creating the group if necessary. */
    public static void beginUnused(GokafkaClient client, String group, Metadata.Topic topic, ListOffsets.Query start) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Set<TopicPartition> used = startOffsets(client, group).keySet();
        topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .filter(partition -> !used.contains(partition))
                .forEach(partition -> offsets.put(partition, client.topics().offset(partition, start)));
        try {
            if (!offsets.isEmpty()) {
                client.queues().reset(group, offsets);
            }
        } catch (RequestException e) {
            if (e.code() != ErrorCode.GROUP_NOT_EMPTY) { // the workers have already set the start offsets
                throw e;
            }
        }
    }

    /** A setting of the group itself. Empty if it is not set, or the user may not read the group's settings. */
    public static Optional<String> ownSetting(GokafkaClient client, String group, String name) {
        try {
            return client.groups().settings(group).stream()
                    .filter(setting -> setting.name().equals(name) && setting.source() == DescribeConfig.Source.GROUP)
                    .flatMap(setting -> setting.value().stream())
                    .filter(value -> !value.isEmpty())
                    .findFirst();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.GROUP_DENIED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static TopicPartition partition(QueueFigures stats) {
        return new TopicPartition(stats.topic(), stats.partition());
    }
}
