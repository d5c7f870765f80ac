package io.gokafka.transport.kafka.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.transport.kafka.api.OwnTags;
import io.gokafka.transport.kafka.api.Uuids;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/** The topics of a Kafka source. */
record KafkaTopics(Cluster cluster) implements SourceTopics {
    private static final int TOPICS_PER_REQUEST = 500;
    private static final long UNKNOWN_SIZE = -1;

    @Override
    public String clusterId() {
        return cluster.expect(cluster.anyLayout(List.of()).clusterId());
    }

    @Override
    public List<Topic> list() {
        return cluster.agreed(
                "topics or partitions",
                broker -> topics(new Layout(broker.call(ReadRequest.METADATA, Layout.requestAll()))),
                topics -> topics.stream()
                        .filter(topic -> !topic.internal())
                        .map(topic -> List.of(topic.name(), topic.id(), topic.partitions()))
                        .collect(Collectors.toSet()));
    }

    @Override
    public List<String> hidden(Collection<String> topics) {
        return topics.isEmpty()
                ? List.of()
                : cluster.anyLayout(topics).topics().stream()
                        .filter(topic -> topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .map(MetadataResponseTopic::name)
                        .toList();
    }

    private static List<Topic> topics(Layout layout) {
        return layout.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code()
                        && !topic.partitions().isEmpty())
                .map(KafkaTopics::topic)
                .toList();
    }

    /** A partition that is being reassigned has more replicas than its topic's replication factor. */
    private static Topic topic(MetadataResponseTopic topic) {
        int factor = topic.partitions().stream()
                .mapToInt(partition -> partition.replicaNodes().size())
                .min()
                .orElseThrow();
        return new Topic(
                topic.name(), Uuids.of(topic.topicId()), topic.partitions().size(), factor, topic.isInternal());
    }

    @Override
    public Map<String, Outcome<Settings>> settings(Collection<String> topics) {
        Map<String, Outcome<Settings>> answers = new HashMap<>();
        for (List<String> some : topics.stream()
                .distinct()
                .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST))
                .toList()) {
            for (DescribeConfigsResult result : SettingsQuery.TOPICS.ask(cluster, some)) {
                answers.put(result.resourceName(), Outcomes.of(() -> settings(result)));
            }
        }
        return Outcomes.each(topics, topic -> Outcomes.valueOf(answers, topic));
    }

    private static Settings settings(DescribeConfigsResult result) {
        String topic = SourceErrors.topic(result.resourceName());
        if (result.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
            throw SourceErrors.missing(topic);
        }
        SourceErrors.check(result.errorCode(), topic, "DescribeConfigs");
        Map<String, String> effective = new HashMap<>();
        Set<String> overridden = new HashSet<>();
        for (var setting : result.configs()) {
            if (setting.value() != null && !setting.isSensitive()) {
                effective.put(setting.name(), setting.value());
                if (setting.configSource() == ConfigSource.TOPIC_CONFIG.id()) {
                    overridden.add(setting.name());
                }
            }
        }
        return new Settings(effective, overridden);
    }

    @Override
    public Map<TopicPartition, Long> sizes(Collection<TopicPartition> partitions) {
        return sizes(partitions, false);
    }

    @Override
    public Map<TopicPartition, Long> tieredSizes(Collection<TopicPartition> partitions) {
        return sizes(partitions, true);
    }

    private Map<TopicPartition, Long> sizes(Collection<TopicPartition> partitions, boolean isTiered) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        Leaders.<Long>ask(cluster, partitions, (leader, routes) -> sizes(leader, routes, isTiered))
                .forEach((partition, size) -> {
                    if (size instanceof Outcome.Answered<Long>(Long bytes) && bytes >= 0) {
                        sizes.put(partition, bytes);
                    }
                });
        return sizes;
    }

    private static Map<TopicPartition, Outcome<Long>> sizes(
            BrokerConnection leader, Map<TopicPartition, Layout.Route> routes, boolean isTiered) throws IOException {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        if (isTiered && leader.takesTags(ReadRequest.DESCRIBE_LOG_DIRS)) {
            OwnTags.wantTieredSizes(request);
        }
        routes.keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((name, numbers) -> request.topics()
                        .add(new DescribableLogDirTopic().setTopic(name).setPartitions(numbers)));
        Map<TopicPartition, Outcome<Long>> sizes = new HashMap<>();
        for (var directory : leader.call(ReadRequest.DESCRIBE_LOG_DIRS, request).results()) {
            for (var topic : directory.topics()) {
                topic.partitions().stream()
                        .filter(partition -> !partition.isFutureKey())
                        .forEach(partition -> sizes.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                new Outcome.Answered<>(
                                        isTiered
                                                ? OwnTags.tieredSize(partition).orElse(UNKNOWN_SIZE)
                                                : partition.partitionSize())));
            }
        }
        return sizes;
    }
}
