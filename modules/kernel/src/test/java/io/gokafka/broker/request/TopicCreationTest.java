package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.hosting.InternalTopic;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.state.FeatureLevel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Another broker leads the metadata. */
final class TopicCreationTest {
    private static final BrokerId OTHER = new BrokerId("other");

    /** The cluster gets its secret a moment after it forms. A client takes {@code INTERNAL_TOPIC} as final. */
    @Test
    void aBrokerThatTheLeaderTakesForAClientLetsItsOwnClientRetry() {
        try (BrokerWorld world = new BrokerWorld()) {
            world.internalTopics.add(
                    new InternalTopic(TopicNames.CONSUMER_OFFSETS, "groups", 1, FeatureLevel.BASE, (_, _, _, _) -> {
                        throw new AssertionError("the topic is not created");
                    }));
            world.join(OTHER);
            world.consensus.group(LogId.CLUSTER).follow(Optional.of(OTHER));
            Peers peers = new Peers(BrokerInfo.RAFT, new RefusingInternalTopics(), world.metadata::image);
            TopicCreation creation = new TopicCreation(
                    world.metadata,
                    new MetadataLeader(BrokerWorld.SELF, world.metadata, peers),
                    world.kernel.barrier(),
                    new ClusterDirectory(BrokerWorld.SELF, "cluster", world.metadata, world.hosted, world.consensus),
                    world.internalTopics);
            RequestException refusal = assertThrows(
                    RequestException.class,
                    () -> creation.ensureInternal(TopicNames.CONSUMER_OFFSETS, RequestContext.LOCAL));
            assertEquals(ErrorCode.UNAVAILABLE, refusal.code());
        }
    }

    private static final class RefusingInternalTopics implements ClientTransport, Requests {
        @Override
        public Requests broker(HostPort address) {
            return this;
        }

        @Override
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            return CompletableFuture.failedFuture(new RequestException(ErrorCode.INTERNAL_TOPIC, "the cluster's own"));
        }

        @Override
        public void close() {}
    }
}
