package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups.FinishedJobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * Reads what Kafka's share coordinators have stored of one group, as a partition's leader does (KIP-932). The request names the partition's
 * leader epoch, and Kafka then refuses earlier epochs. So the group must have no members, whose acknowledgements could be refused.
 */
record StoredShareState(Cluster cluster, String group) {
    /** Acknowledged, and archived. */
    private static final Set<Byte> FINISHED = Set.of((byte) 2, (byte) 4);

    List<FinishedJobs> finishedJobs(Set<TopicPartition> partitions) {
        if (partitions.isEmpty() || !cluster.use(broker -> broker.serves(ReadRequest.READ_SHARE_STATE))) {
            return List.of();
        }
        Layout layout =
                cluster.layout(partitions.stream().map(TopicPartition::topic).toList());
        List<FinishedJobs> finished = new ArrayList<>();
        partitions.forEach(partition -> finished.addAll(read(partition, layout)));
        return finished;
    }

    private List<FinishedJobs> read(TopicPartition partition, Layout layout) {
        Layout.Route route = layout.route(partition);
        Uuid topicId = new Uuid(
                route.topicId().getMostSignificantBits(), route.topicId().getLeastSignificantBits());
        var wanted = new ReadShareGroupStateRequestData.PartitionData()
                .setPartition(partition.partition())
                .setLeaderEpoch(route.leaderEpoch());
        var request = new ReadShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                        .setTopicId(topicId)
                        .setPartitions(List.of(wanted))));
        HostPort coordinator = coordinator(group + ":" + topicId + ":" + partition.partition());
        if (!layout.brokers().contains(coordinator)) { // a fenced broker may name itself
            throw new SourceException.NoAnswer("the coordinators of the source's queues are changing");
        }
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

    private HostPort coordinator(String key) {
        var request = new FindCoordinatorRequestData()
                .setKeyType(CoordinatorType.SHARE.id())
                .setCoordinatorKeys(List.of(key));
        var found = cluster.call(ReadRequest.FIND_SHARE_COORDINATOR, request).coordinators().stream()
                .findFirst()
                .orElseThrow(() -> SourceErrors.leftOut(SourceErrors.group(group)));
        check(found.errorCode());
        return new HostPort(found.host(), found.port());
    }

    private static void check(short code) {
        SourceErrors.check(code, "the cluster", "ClusterAction");
    }
}
