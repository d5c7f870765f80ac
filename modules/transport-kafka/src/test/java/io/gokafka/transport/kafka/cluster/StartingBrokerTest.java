package io.gokafka.transport.kafka.cluster;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import java.util.List;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/** A broker that is starting up gives no answer that a client would take for final. */
class StartingBrokerTest {
    private final Asked broker = new Asked().starting();

    private static <Q extends ApiMessage> void assertClosesTheConnection(Api<Q> api, Q request)
            throws InterruptedException {
        Call call = new Call(api.newest(), RequestContext.LOCAL, "kafka", () -> {});
        assertInstanceOf(ConnectionEndException.class, api.answer(request, call).exceptionNow());
    }

    @Test
    void adminClientHasToTryAgain() throws InterruptedException {
        assertClosesTheConnection(
                new AdminApi<>(broker, new DescribeClusterApi(broker)), new DescribeClusterRequestData());
    }

    @Test
    void namedTopicIsNotDescribedWithoutPartitions() throws InterruptedException {
        MetadataRequestData.MetadataRequestTopic topic =
                new MetadataRequestData.MetadataRequestTopic().setName("orders");
        assertClosesTheConnection(
                new MetadataApi(broker, TopicDirectory.EMPTY), new MetadataRequestData().setTopics(List.of(topic)));
    }

    @Test
    void listOfBrokersIsNotAnEmptyOne() throws InterruptedException {
        assertClosesTheConnection(
                new MetadataApi(broker, TopicDirectory.EMPTY), new MetadataRequestData().setTopics(List.of()));
    }

    @Test
    void listOfTopicsIsNotAnEmptyOne() throws InterruptedException {
        assertClosesTheConnection(
                new MetadataApi(broker, TopicDirectory.EMPTY), new MetadataRequestData().setTopics(null));
    }
}
