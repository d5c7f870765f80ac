package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.source.SourceException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Checks that a Kafka broker reaches its controller, also before the controller has fenced the broker. With KRaft, a broker passes DescribeQuorum
 * on to the controller.
 *
 * <p>Threading: safe for use by several threads.
 */
final class ControllerContact {
    private static final Set<Errors> NO_CONTACT = Set.of(Errors.REQUEST_TIMED_OUT, Errors.NOT_LEADER_OR_FOLLOWER);

    /** The source logs each refusal, so a refused question is repeated only while a broker is silent. */
    private volatile boolean isRefused;

    /**
     * Throws {@link SourceException} without contact. The controller itself refuses a user without the right, so a refusal proves the contact too.
     * Without KRaft, all brokers must answer instead: a silent broker may be with the controller, while the link and the other brokers are cut off.
     */
    void check(UnfencedBrokers.Found found, Connections connections) {
        if (isRefused && found.silent().isEmpty()) {
            return;
        }
        if (connections.use(found.broker(), broker -> broker.serves(ReadRequest.DESCRIBE_QUORUM))) {
            askController(found.broker(), connections);
        } else if (!found.silent().isEmpty()) {
            throw new SourceException.NoAnswer("the source's broker "
                    + found.silent().getFirst() + " does not answer, and the source still lists that broker");
        }
    }

    private void askController(HostPort broker, Connections connections) {
        String problem = "the source's broker " + broker + " does not get an answer from its controller";
        List<Errors> errors;
        try {
            errors = connections.use(broker, ControllerContact::ask);
        } catch (SourceException.NoAnswer e) {
            throw new SourceException.NoAnswer(problem + ", or " + e.getMessage());
        }
        isRefused = errors.contains(Errors.CLUSTER_AUTHORIZATION_FAILED);
        if (errors.stream().anyMatch(NO_CONTACT::contains)) {
            throw new SourceException.NoAnswer(problem);
        }
    }

    private static List<Errors> ask(BrokerConnection broker) throws IOException {
        var metadataLog = new DescribeQuorumRequestData.TopicData()
                .setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME)
                .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData()));
        DescribeQuorumResponseData answer = broker.call(
                ReadRequest.DESCRIBE_QUORUM, new DescribeQuorumRequestData().setTopics(List.of(metadataLog)));
        return Stream.concat(
                        Stream.of(answer.errorCode()),
                        answer.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .map(partition -> partition.errorCode()))
                .map(Errors::forCode)
                .toList();
    }
}
