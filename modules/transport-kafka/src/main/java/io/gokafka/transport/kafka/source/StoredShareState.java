package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.source.SourceGroups.FinishedJobs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * Reads one group's state from Kafka's share coordinators, as a partition leader does (KIP-932). The request includes the partition's
 * leader epoch, after which Kafka rejects earlier epochs. The group must therefore have no members, or their acknowledgments could be
 * rejected.
 */
record StoredShareState(Cluster cluster, String group) {
    /** The acknowledged and archived delivery states. */
    private static final Set<Byte> FINISHED = Set.of((byte) 2, (byte) 4);

    List<FinishedJobs> finishedJobs(Set<TopicPartition> partitions) {
        if (partitions.isEmpty() || !cluster.use(broker -> broker.serves(ReadRequest.READ_SHARE_STATE))) {
            return List.of();
        }
        Layout layout =
                cluster.layout(partitions.stream().map(TopicPartition::topic).toList());
        List<String> keys =
                partitions.stream().map(partition -> key(partition, layout)).toList();
        Map<String, HostPort> coordinators =
                cluster.agreed("queue coordinators", broker -> coordinators(broker, keys), Map::entrySet);
        List<FinishedJobs> finished = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            HostPort coordinator = coordinators.get(key(partition, layout));
            if (coordinator == null) {
                throw SourceErrors.leftOut(SourceErrors.group(group));
            }
            finished.addAll(read(partition, layout.route(partition), coordinator));
        }
        return List.copyOf(finished);
    }

    private String key(TopicPartition partition, Layout layout) {
        return group + ":" + topicId(layout.route(partition)) + ":" + partition.partition();
    }

    private static Uuid topicId(Layout.Route route) {
        return new Uuid(
                route.topicId().getMostSignificantBits(), route.topicId().getLeastSignificantBits());
    }

    private List<FinishedJobs> read(TopicPartition partition, Layout.Route route, HostPort coordinator) {
        var wanted = new ReadShareGroupStateRequestData.PartitionData()
                .setPartition(partition.partition())
                .setLeaderEpoch(route.leaderEpoch());
        var request = new ReadShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                        .setTopicId(topicId(route))
                        .setPartitions(List.of(wanted))));
        var state = cluster.connections().call(coordinator, ReadRequest.READ_SHARE_STATE, request).results().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseThrow(() -> SourceErrors.leftOut(partition));
        check(state.errorCode());
        return state.stateBatches().stream()
                .filter(batch -> FINISHED.contains(batch.deliveryState()))
                .map(batch -> new FinishedJobs(partition, batch.firstOffset(), batch.lastOffset()))
                .toList();
    }

    private static Map<String, HostPort> coordinators(BrokerConnection broker, List<String> keys) throws IOException {
        var request = new FindCoordinatorRequestData()
                .setKeyType(CoordinatorType.SHARE.id())
                .setCoordinatorKeys(keys);
        Map<String, HostPort> coordinators = new HashMap<>();
        for (var found :
                broker.call(ReadRequest.FIND_SHARE_COORDINATOR, request).coordinators()) {
            check(found.errorCode());
            coordinators.put(found.key(), new HostPort(found.host(), found.port()));
        }
        return coordinators;
    }

    private static void check(short code) {
        SourceErrors.check(code, "the cluster", "ClusterAction");
    }
}
