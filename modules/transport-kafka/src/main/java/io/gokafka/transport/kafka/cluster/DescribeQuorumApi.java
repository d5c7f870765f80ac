package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.LogId;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaBrokers;
import io.gokafka.transport.kafka.api.KafkaErrors;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Describes the metadata Raft group in the same form as Kafka's quorum: its members and the progress of each. Log end offsets are as known
 * to the leader.
 */
final class DescribeQuorumApi extends AbstractApi<DescribeQuorumRequestData> {
    /** Kafka's name for the metadata log. */
    private static final String TOPIC = "__cluster_metadata";

    /**
     * The partition of the broker's own metadata topic that reports the committed end offset. The other partition numbers are node IDs.
     */
    private static final int COMMITTED = 0;

    private static final long UNKNOWN = -1;
    private static final short NODES_SINCE = 2;

    private final Requests requests;

    DescribeQuorumApi(Requests requests) {
        super(ApiKeys.DESCRIBE_QUORUM, 0, 2);
        this.requests = requests;
    }

    @Override
    public CompletableFuture<DescribeQuorumResponseData> answer(DescribeQuorumRequestData request, Call call)
            throws InterruptedException {
        if (!isOfMetadata(request)) {
            return CompletableFuture.completedFuture(
                    failed(Errors.INVALID_REQUEST, "only partition 0 of " + TOPIC + " can be described"));
        }
        try {
            return describe(
                    Answers.await(requests.submit(new Metadata(List.of(), false, false), call.context())), call);
        } catch (RequestException e) {
            return CompletableFuture.completedFuture(failed(e.failure()));
        }
    }

    private static boolean isOfMetadata(DescribeQuorumRequestData request) {
        return request.topics().size() == 1
                && request.topics().getFirst().topicName().equals(TOPIC)
                && request.topics().getFirst().partitions().size() == 1
                && request.topics().getFirst().partitions().getFirst().partitionIndex() == 0;
    }

    private CompletableFuture<DescribeQuorumResponseData> describe(Metadata.Result cluster, Call call) {
        CompletableFuture<ListOffsets.Result> committed = end(COMMITTED, call);
        List<CompletableFuture<ReplicaState>> states = cluster.brokers().stream()
                .map(broker -> Answers.map(
                        end(broker.number(), call),
                        end -> new ReplicaState().setReplicaId(broker.number()).setLogEndOffset(end.offset()),
                        _ -> new ReplicaState().setReplicaId(broker.number()).setLogEndOffset(UNKNOWN)))
                .toList();
        return Answers.all(states)
                .thenCompose(known ->
                        Answers.map(committed, end -> response(cluster, end, known, call), DescribeQuorumApi::failed));
    }

    private CompletableFuture<ListOffsets.Result> end(int partition, Call call) {
        return requests.submit(
                new ListOffsets(LogId.CLUSTER.value(), partition, new ListOffsets.Query.Latest()), call.context());
    }

    private static DescribeQuorumResponseData response(
            Metadata.Result cluster, ListOffsets.Result committed, List<ReplicaState> states, Call call) {
        KafkaBrokers brokers = KafkaBrokers.of(cluster, call);
        Set<Integer> voters = Set.copyOf(brokers.numbers(cluster.metadataVoters()));
        PartitionData group = new PartitionData()
                .setLeaderId(brokers.numbers(cluster.metadataLeader().stream().toList()).stream()
                        .findFirst()
                        .orElse(KafkaBrokers.NONE))
                .setLeaderEpoch(Math.toIntExact(committed.term()))
                .setHighWatermark(committed.offset())
                .setCurrentVoters(states.stream()
                        .filter(state -> voters.contains(state.replicaId()))
                        .toList())
                .setObservers(states.stream()
                        .filter(state -> !voters.contains(state.replicaId()))
                        .toList());
        DescribeQuorumResponseData response = new DescribeQuorumResponseData()
                .setTopics(List.of(new TopicData().setTopicName(TOPIC).setPartitions(List.of(group))));
        return call.version() < NODES_SINCE
                ? response
                : response.setNodes(new NodeCollection(
                        cluster.brokers().stream().map(DescribeQuorumApi::node).iterator()));
    }

    /** Describes a node, with the address on which it receives the log from its peers. */
    private static Node node(BrokerInfo broker) {
        Node node = new Node().setNodeId(broker.number());
        broker.endpoint(BrokerInfo.RAFT)
                .ifPresent(address -> node.listeners()
                        .add(new Listener()
                                .setName(BrokerInfo.RAFT.toUpperCase(Locale.ROOT)) // clients require upper case
                                .setHost(address.host())
                                .setPort(address.port())));
        return node;
    }

    private static DescribeQuorumResponseData failed(Failure failure) {
        return failed(KafkaErrors.admin(failure.code()), failure.message());
    }

    private static DescribeQuorumResponseData failed(Errors error, String message) {
        return new DescribeQuorumResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
