package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The broker that led the metadata does not lead it any more, and there is no other leader. */
@Timeout(60)
final class MetadataHandlerTest {
    private static final BrokerId OTHER = new BrokerId("other");

    private final BrokerWorld world = new BrokerWorld();
    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        world.close();
    }

    private final class Leaderless implements ClientTransport {
        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    if (request instanceof CreateTopic creation) {
                        tried.add(creation.name());
                    }
                    return CompletableFuture.failedFuture(new RequestException(ErrorCode.NO_LEADER, "no"));
                }
            };
        }

        @Override
        public void close() {
            // there is nothing
        }
    }

    private MetadataHandler handler() {
        ClusterDirectory directory =
                new ClusterDirectory(BrokerWorld.SELF, "cluster", world.metadata, world.hosted, world.consensus);
        Peers peers = new Peers(BrokerInfo.RAFT, new Leaderless(), world.metadata::image);
        MetadataLeader leader = new MetadataLeader(BrokerWorld.SELF, world.metadata, peers);
        TopicCreation creation =
                new TopicCreation(world.metadata, leader, world.kernel.barrier(), directory, world.internalTopics);
        TopicLookup lookup = new TopicLookup(
                world.metadata,
                world.hosted,
                directory,
                creation,
                MutationCount.of(world.kernel),
                new Failures(directory),
                true);
        return new MetadataHandler(
                world.metadata, leader, directory, world.kernel.peers(), lookup, Duration.ofMillis(100));
    }

    @Test
    void knownTopicsAreDescribedThoughNewOnesCannotBeCreatedAndOnlyOneOfTheseIsWaitedFor() throws Exception {
        world.createTopic("known", 1);
        world.join(OTHER);
        world.consensus.group(LogId.CLUSTER).follow(Optional.of(OTHER));
        world.settle();
        Metadata request = new Metadata(List.of("new-1", "new-2", "known", "new-3"), false, true);
        Metadata.Result result = handler().answer(request, RequestContext.LOCAL);

        assertEquals(
                List.of("known"),
                result.topics().stream().map(Metadata.Topic::name).toList());
        assertEquals(
                Map.of("new-1", ErrorCode.NO_LEADER, "new-2", ErrorCode.UNAVAILABLE, "new-3", ErrorCode.UNAVAILABLE),
                result.failures().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, failure -> failure.getValue().code())));
        assertEquals(Set.of("new-1"), tried);
    }
}
