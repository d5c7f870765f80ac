package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.JoinCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ClusterJoinTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final BrokerId SELF = new BrokerId("node1");
    private static final Map<String, HostPort> ENDPOINTS = Map.of(BrokerInfo.RAFT, new HostPort("127.0.0.1", 19_092));

    private static final JoinCluster.Result ANSWER = new JoinCluster.Result(
            "cluster", List.of(new BrokerInfo(SELF, 1, ENDPOINTS, true)), List.of(SELF), 1, Optional.empty());

    private final ServerSocket port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

    ClusterJoinTest() throws IOException {
        Thread.startVirtualThread(this::hangUpOnAll);
    }

    private static Identity enter(List<HostPort> joinAddresses, Members members, Duration timeout)
            throws InterruptedException {
        DescribeFounding.Founder self = new DescribeFounding.Founder(SELF, UUID.randomUUID(), ENDPOINTS);
        PeerAnswers own = new PeerAnswers(SELF, "jgroups");
        own.listening(self);
        return new ClusterEntry(
                        own,
                        new JoinAddresses(joinAddresses, own, "grpc", members, Optional.empty()),
                        new FormerPeers(Duration.ZERO, () -> false, () -> false, own),
                        new ClusterJoin(
                                self,
                                Optional.empty(),
                                new StorageChoice("rocksdb", "", true),
                                new ConsensusChoice("jgroups", true, _ -> {}),
                                members),
                        timeout)
                .enter()
                .identity();
    }

    @Test
    void whoMakesAClusterMayBeginIt() throws Exception {
        Identity founder = enter(List.of(), new Members(), TIMEOUT);

        assertEquals(List.of(SELF), founder.metadataVoters());
        assertFalse(founder.begun());
    }

    /** Its disk was lost, and it was taken out of the cluster: it is asked whether it is new, and is not. */
    @Test
    void founderThatJoinsItsOwnClusterDoesNotBeginItAnew() throws Exception {
        Identity joined = enter(List.of(member()), new Members(), TIMEOUT);

        assertEquals(List.of(SELF), joined.metadataVoters());
        assertTrue(joined.begun());
    }

    /** Else whoever looks after the process would take it for a mistake, and not start it again. */
    @Test
    void clusterThatIsNotThereInTimeIsNoMistakeOfTheConfiguration() throws Exception {
        Members down = new Members(ErrorCode.UNAVAILABLE);
        HostPort address = member();

        RequestException late =
                assertThrows(RequestException.class, () -> enter(List.of(address), down, Duration.ZERO));

        assertEquals(ErrorCode.TIMEOUT, late.code());
        assertTrue(String.valueOf(late.getMessage()).contains("--join-addr must be"), late::toString);
    }

    @Test
    void joinThatFailedWithTheLeaderOfTheMetadataIsTriedAgain() throws Exception {
        Members members = new Members(ErrorCode.INTERNAL, ErrorCode.NO_LEADER);

        assertEquals("cluster", enter(List.of(member()), members, TIMEOUT).clusterId());
    }

    @Test
    void brokerThatIsRefusedDoesNotTryAgain() throws Exception {
        Members members = new Members(ErrorCode.BROKER_ID_TAKEN);
        HostPort address = member();

        assertThrows(ConfigException.class, () -> enter(List.of(address), members, TIMEOUT));
    }

    /** A port that listens, and speaks no HTTP. */
    private HostPort member() {
        return new HostPort("127.0.0.1", port.getLocalPort());
    }

    private void hangUpOnAll() {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    @AfterEach
    void closePort() throws IOException {
        port.close();
    }

    /** Members that fail in some ways, one after the other, before they take the broker in. */
    private static final class Members implements ClientTransport {
        private final Deque<ErrorCode> failures;

        Members(ErrorCode... failures) {
            this.failures = new ArrayDeque<>(List.of(failures));
        }

        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                @SuppressWarnings("unchecked") // each request gets its own kind of response
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    if (request instanceof DescribeBroker) {
                        return (CompletableFuture<R>) CompletableFuture.completedFuture(CurrentVersion.DESCRIPTION);
                    }
                    if (request instanceof DescribeFounding) {
                        return (CompletableFuture<R>) CompletableFuture.completedFuture(new DescribeFounding.Result(
                                new DescribeFounding.Founder(new BrokerId("member"), new UUID(1, 2), ENDPOINTS),
                                Optional.of("cluster"),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                Optional.of("jgroups"),
                                Optional.of("file"),
                                false));
                    }
                    return failures.isEmpty()
                            ? CompletableFuture.completedFuture((R) ANSWER)
                            : CompletableFuture.failedFuture(new RequestException(failures.remove(), "not now"));
                }
            };
        }

        @Override
        public void close() {}
    }
}
