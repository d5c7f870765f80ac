package io.gokafka.transport.kafka.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceGroups;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/** The groups of a Kafka source. */
record KafkaGroups(Cluster cluster) implements SourceGroups {
    @Override
    public List<Group> list() {
        return new GroupCoordinators(cluster, cluster.wholeLayout()).list(GroupCoordinators.CONSUMERS);
    }

    /** Any broker will do, because it checks the permission before it checks whether it coordinates the group. */
    @Override
    public List<String> hidden(Collection<String> groups) {
        return cluster.use(broker -> {
            List<String> hidden = new ArrayList<>();
            for (String group : groups) {
                var request = new OffsetFetchRequestData().setGroupId(group).setTopics(List.of());
                if (broker.call(ReadRequest.OFFSET_FETCH, request).errorCode()
                        == Errors.GROUP_AUTHORIZATION_FAILED.code()) {
                    hidden.add(group);
                }
            }
            return hidden;
        });
    }

    @Override
    public List<Group> streamsGroups() {
        return new GroupCoordinators(cluster, cluster.wholeLayout()).list(Set.of("streams"));
    }

    @Override
    public List<Group> shareGroups() {
        return new GroupCoordinators(cluster, cluster.wholeLayout()).list(GroupCoordinators.WORKERS);
    }

    @Override
    public Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(Collection<String> groups) {
        return offsets(
                cluster.wholeLayout(),
                groups,
                group -> new OffsetFetchRequestData().setGroupId(group).setTopics(null));
    }

    /** Lists the partitions explicitly, because Kafka's response for all topics omits a partition whose first offset is still pending. */
    @Override
    public Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> stableOffsets(
            Collection<String> groups, Collection<String> topics) {
        Layout layout = cluster.wholeLayout();
        List<OffsetFetchRequestTopic> wanted = new ArrayList<>();
        for (String topic : Set.copyOf(topics)) {
            List<Integer> numbers = layout.partitionsOf(topic).stream()
                    .map(TopicPartition::partition)
                    .toList();
            if (numbers.isEmpty()) {
                throw SourceErrors.missing(SourceErrors.topic(topic) + " that the link's user is allowed to describe");
            }
            wanted.add(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(numbers));
        }
        return offsets(
                layout,
                groups,
                group -> new OffsetFetchRequestData()
                        .setGroupId(group)
                        .setTopics(wanted)
                        .setRequireStable(true));
    }

    private Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(
            Layout layout, Collection<String> groups, Function<String, OffsetFetchRequestData> request) {
        return new GroupCoordinators(cluster, layout)
                .ask(
                        groups,
                        GroupCoordinators.CONSUMERS,
                        (broker, group) -> offsetsIn(
                                broker.call(ReadRequest.OFFSET_FETCH, request.apply(group)),
                                SourceErrors.group(group)));
    }

    private static Map<TopicPartition, CommittedOffset> offsetsIn(OffsetFetchResponseData answer, String group) {
        SourceErrors.check(answer.errorCode(), group, "Describe");
        Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
        for (var topic : answer.topics()) {
            for (var partition : topic.partitions()) {
                boolean isOfTopic = partition.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code();
                SourceErrors.check(
                        partition.errorCode(), isOfTopic ? SourceErrors.topic(topic.name()) : group, "Describe");
                if (partition.committedOffset() >= 0) {
                    offsets.put(
                            new TopicPartition(topic.name(), partition.partitionIndex()),
                            new CommittedOffset(
                                    partition.committedOffset(),
                                    Objects.requireNonNullElse(partition.metadata(), ""),
                                    0));
                }
            }
        }
        return offsets;
    }

    @Override
    public Map<String, Outcome<Map<TopicPartition, Long>>> startOffsets(Collection<String> groups) {
        return new GroupCoordinators(cluster, cluster.wholeLayout())
                .ask(groups, GroupCoordinators.WORKERS, KafkaGroups::startOffsets);
    }

    private static Map<TopicPartition, Long> startOffsets(BrokerConnection broker, String group) throws IOException {
        DescribeShareGroupOffsetsRequestData request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(null)));
        var answer = broker.call(ReadRequest.DESCRIBE_SHARE_OFFSETS, request).groups().stream()
                .findFirst()
                .orElseThrow(() -> SourceErrors.leftOut(SourceErrors.group(group)));
        if (answer.errorCode() != Errors.GROUP_ID_NOT_FOUND.code()) {
            SourceErrors.check(answer.errorCode(), SourceErrors.group(group), "Describe");
        }
        Map<TopicPartition, Long> starts = new TreeMap<>();
        for (var topic : answer.topics()) {
            for (var partition : topic.partitions()) {
                SourceErrors.check(partition.errorCode(), SourceErrors.topic(topic.topicName()), "Describe");
                if (partition.startOffset() >= 0) {
                    starts.put(
                            new TopicPartition(topic.topicName(), partition.partitionIndex()), partition.startOffset());
                }
            }
        }
        return starts;
    }

    @Override
    public List<FinishedJobs> finishedJobs(String group, Set<TopicPartition> partitions) {
        return new StoredShareState(cluster, group).finishedJobs(partitions);
    }

    @Override
    public List<String> configured() {
        return cluster.agreed("group settings", KafkaGroups::configured, Set::copyOf);
    }

    private static List<String> configured(BrokerConnection broker) throws IOException {
        if (!broker.serves(ReadRequest.LIST_CONFIG_RESOURCES)) {
            return List.of();
        }
        var answer = broker.call(
                ReadRequest.LIST_CONFIG_RESOURCES,
                new ListConfigResourcesRequestData().setResourceTypes(List.of(ConfigResource.Type.GROUP.id())));
        SourceErrors.check(answer.errorCode(), "the cluster", "DescribeConfigs");
        return answer.configResources().stream()
                .map(resource -> resource.resourceName())
                .toList();
    }

    /** Kafka versions before 4.1 are not queried, because most of them would log an error for every request. */
    @Override
    public Map<String, Outcome<Map<String, String>>> settings(Collection<String> groups) {
        if (groups.isEmpty() || !cluster.use(broker -> broker.serves(ReadRequest.LIST_CONFIG_RESOURCES))) {
            return SourceGroups.super.settings(groups);
        }
        Map<String, Outcome<Map<String, String>>> answers = new HashMap<>();
        SettingsQuery.GROUPS
                .ask(cluster, groups)
                .forEach(result -> answers.put(result.resourceName(), Outcomes.of(() -> ownSettings(result))));
        return Outcomes.each(groups, group -> Outcomes.valueOf(answers, group));
    }

    private static Map<String, String> ownSettings(DescribeConfigsResult result) {
        SourceErrors.check(result.errorCode(), SourceErrors.group(result.resourceName()), "DescribeConfigs");
        Map<String, String> own = new TreeMap<>();
        result.configs().stream()
                .filter(setting -> setting.value() != null && setting.configSource() == ConfigSource.GROUP_CONFIG.id())
                .forEach(setting -> own.put(setting.name(), setting.value()));
        return own;
    }
}
