package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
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
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The groups of a Kafka source. The broker that lists a group is the group's coordinator. */
record KafkaGroups(Cluster cluster) implements SourceGroups {
    /** Groups that commit offsets. A group without a protocol has consumers that assign their own partitions. */
    private static final Set<String> PROTOCOLS = Set.of("consumer", "streams", "");

    private static final Set<String> WITHOUT_MEMBERS = Set.of("Empty", "Dead");

    private record Listed(Group group, HostPort coordinator) {}

    @Override
    public List<Group> list() {
        return listed(cluster.wholeLayout()).values().stream()
                .map(Listed::group)
                .toList();
    }

    @Override
    public Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(Collection<String> groups) {
        return offsets(
                cluster.wholeLayout(),
                groups,
                group -> new OffsetFetchRequestData().setGroupId(group).setTopics(null));
    }

    /** Names the partitions, because Kafka's answer for all topics leaves out a partition whose first offset is still pending. */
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
                throw SourceErrors.missing(SourceErrors.topic(topic) + " that the link's user may describe");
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
        Map<String, Listed> listed = listed(layout);
        Map<HostPort, List<String>> byCoordinator = new HashMap<>();
        groups.stream()
                .distinct()
                .map(listed::get)
                .filter(Objects::nonNull)
                .forEach(each -> byCoordinator
                        .computeIfAbsent(each.coordinator(), _ -> new ArrayList<>())
                        .add(each.group().id()));
        var answers = Outcomes.inParallel(
                byCoordinator.keySet(),
                broker -> cluster.connections()
                        .use(
                                broker,
                                connection ->
                                        fetch(connection, byCoordinator.getOrDefault(broker, List.of()), request)));
        return Outcomes.each(groups, group -> {
            Listed known = listed.get(group);
            return known == null ? Map.of() : Outcomes.valueOf(Outcomes.valueOf(answers, known.coordinator()), group);
        });
    }

    private static Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> fetch(
            BrokerConnection coordinator, List<String> groups, Function<String, OffsetFetchRequestData> request)
            throws IOException {
        Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> answers = new HashMap<>();
        for (String group : groups) {
            OffsetFetchResponseData answer = coordinator.call(ReadRequest.OFFSET_FETCH, request.apply(group));
            answers.put(group, Outcomes.of(() -> offsetsIn(answer, "group '" + group + "'")));
        }
        return answers;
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

    /**
     * Lists the groups of all coordinators. A group is on no broker's list while its partition of the offsets topic changes its leader. So the
     * list counts only when those leaders are the same before and after. Where the user may not describe that topic, all brokers are asked.
     */
    private Map<String, Listed> listed(Layout layout) {
        List<Layout.Route> before = coordinators(layout);
        List<HostPort> brokers = before.isEmpty()
                ? layout.brokers()
                : before.stream().map(Layout.Route::leader).distinct().toList();
        Map<String, Listed> listed = new TreeMap<>();
        Outcomes.inParallel(brokers, this::groupsOf)
                .forEach((broker, groups) ->
                        groups.value().forEach(group -> listed.put(group.id(), new Listed(group, broker))));
        if (!before.isEmpty()
                && !before.equals(coordinators(cluster.layout(List.of(Topic.GROUP_METADATA_TOPIC_NAME))))) {
            throw new SourceException.NoAnswer("the coordinators of the source's groups are changing");
        }
        return listed;
    }

    private static List<Layout.Route> coordinators(Layout layout) {
        return layout.partitionsOf(Topic.GROUP_METADATA_TOPIC_NAME).stream()
                .sorted()
                .map(layout::route)
                .toList();
    }

    private List<Group> groupsOf(HostPort broker) {
        ListGroupsResponseData answer =
                cluster.connections().call(broker, ReadRequest.LIST_GROUPS, new ListGroupsRequestData());
        SourceErrors.check(answer.errorCode(), "the groups", "Describe");
        return answer.groups().stream()
                .filter(group -> PROTOCOLS.contains(group.protocolType()))
                .map(group -> new Group(group.groupId(), !WITHOUT_MEMBERS.contains(group.groupState())))
                .toList();
    }
}
