package io.gokafka.client.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.fake.FakeCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The destinations that no public method of the client reaches. */
final class CallerTest {
    private static final List<BrokerInfo> BROKERS = IntStream.of(1, 2, 3)
            .mapToObj(n ->
                    new BrokerInfo(new BrokerId("node" + n), n, Map.of("test", new HostPort("node" + n, 1)), true))
            .toList();

    private final List<String> askedForSettings = new CopyOnWriteArrayList<>();
    private final List<String> askedToDelete = new CopyOnWriteArrayList<>();

    @Test
    void aRequestThatNamesABrokerGoesToThatBroker() {
        try (Connections connections = new Connections(new Transport(), "")) {
            Caller caller = caller(connections);
            for (String id : List.of("node3", "node2")) {
                caller.ask(new DescribeConfig(new DescribeConfig.Resource.Broker(new BrokerId(id))));
            }
            assertEquals(List.of("node3", "node2"), askedForSettings);
        }
    }

    @Test
    void aNewClientFindsOtherBrokersWhenItsBootstrapBrokerHasNoLeader() {
        try (Connections connections = new Connections(new Transport(), "")) {
            caller(connections, ClientConfig.of("node1:1")).ask(new DeleteTopic("orders"));

            assertEquals("node3", askedToDelete.getLast());
        }
    }

    @Test
    void aRequestThatEachBrokerAnswersForItselfNeedsAChoice() {
        try (Connections connections = new Connections(new Transport(), "")) {
            assertThrows(
                    IllegalArgumentException.class, () -> caller(connections).ask(new DescribeBroker()));
        }
    }

    @Test
    void theCheckOfALinksSourceMayTakeLongerThanAnAttempt() {
        ClientConfig config = FakeCluster.config()
                .withRequestTimeout(Duration.ofMillis(10))
                .withOperationTimeout(Duration.ofSeconds(10));
        try (GokafkaClient client = GokafkaClient.connect(config, new Transport())) {
            SourceContact source = new SourceContact(List.of(new HostPort("127.0.0.1", 1)), Map.of());
            assertEquals(
                    "slow",
                    client.links().check(source, LinkScope.ofTopics("*")).sourceClusterId());
        }
    }

    private static Caller caller(Connections connections) {
        return caller(connections, FakeCluster.config());
    }

    private static Caller caller(Connections connections, ClientConfig config) {
        Backoff backoff = new Backoff(config.minBackoff(), config.maxBackoff(), new SplittableRandom(1));
        return new Caller(
                new Cluster(connections, config.bootstrapServers(), "test", config.requestTimeout(), backoff),
                config.requestTimeout(),
                config.operationTimeout(),
                backoff,
                OperationTimeoutException::new);
    }

    private final class Transport implements ClientTransport, ClientTransportProvider {
        @Override
        public String name() {
            return "test";
        }

        @Override
        public ClientTransport open(Settings settings) {
            return this;
        }

        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                @SuppressWarnings("unchecked") // the answer to a request is its result
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    if (request instanceof DeleteTopic) {
                        askedToDelete.add(address.host());
                        return address.host().equals("node3")
                                ? CompletableFuture.completedFuture((R) new DeleteTopic.Result())
                                : CompletableFuture.failedFuture(
                                        new RequestException(ErrorCode.NO_LEADER, "its metadata has stopped"));
                    }
                    if (request instanceof CheckLink) {
                        R plan = (R) new CheckLink.Result("slow", List.of(), 0, 0, 0, List.of(), List.of(), List.of());
                        return new CompletableFuture<R>().completeOnTimeout(plan, 200, TimeUnit.MILLISECONDS);
                    }
                    return CompletableFuture.completedFuture((R) answer(address, request));
                }
            };
        }

        private Response answer(HostPort address, Request<?> request) {
            if (request instanceof Metadata) {
                return new Metadata.Result("cluster", BROKERS, Optional.empty(), List.of(), List.of(), Map.of());
            }
            askedForSettings.add(address.host());
            return new DescribeConfig.Result(List.of());
        }

        @Override
        public void close() {}
    }
}
