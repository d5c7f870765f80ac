package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeFounding.Founder;
import io.gokafka.common.request.JoinCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An empty broker that is the first of its own {@code join-addr}. */
class ClusterEntryTest {
    private static final HostPort OWN_ADDRESS = new HostPort("127.0.0.1", 1);
    private static final Founder SELF = broker("a", OWN_ADDRESS);
    private static final JoinCluster.Result JOINED =
            new JoinCluster.Result("living", List.of(), List.of(), 1, Optional.empty());

    private final HostPort second = nobodyBut(OWN_ADDRESS);
    private final Founder other = broker("b", second);
    private final DescribeFounding.Result free = new DescribeFounding.Result(
            other,
            Optional.empty(),
            Optional.of(UUID.randomUUID()),
            List.of(SELF.id(), other.id()),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            false);
    private final DescribeFounding.Result member = new DescribeFounding.Result(
            other,
            Optional.of("living"),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            false);

    ClusterEntryTest() throws IOException {}

    @Test
    void aSlowHttpPortIsAskedAgain() throws Exception {
        AtomicInteger questions = new AtomicInteger();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            ClusterEntry.Entered entered =
                    enter(List.of(new HostPort("127.0.0.1", silent.getLocalPort())), () -> false, (_, request) -> {
                        boolean isJoin = request instanceof JoinCluster;
                        return questions.addAndGet(isJoin ? 0 : 1) == 1
                                ? CompletableFuture.failedFuture(
                                        new RequestException(ErrorCode.UNSUPPORTED, "no gRPC, but HTTP/1"))
                                : CompletableFuture.completedFuture(isJoin ? JOINED : member);
                    });
            assertEquals("living", entered.identity().clusterId());
        }
    }

    @Test
    void freeBrokersFoundAClusterWhenNobodyCalls() throws Exception {
        ClusterEntry.Entered entered =
                enter(List.of(OWN_ADDRESS, second), () -> false, (_, _) -> CompletableFuture.completedFuture(free));

        assertEquals(List.of(SELF, other), entered.founders());
    }

    @ParameterizedTest
    @CsvSource({"rocksdb, rocksdb", "file, file", ", file"})
    void foundersNeedEveryProposalForAnotherDefaultStorage(@Nullable String proposal, String expected)
            throws Exception {
        DescribeFounding.Result answer = new DescribeFounding.Result(
                other,
                Optional.empty(),
                free.freeToken(),
                free.listed(),
                List.of(),
                Optional.empty(),
                Optional.ofNullable(proposal),
                false);

        assertStorage(expected, List.of(OWN_ADDRESS, second), answer, JOINED);
    }

    @ParameterizedTest
    @CsvSource({"rocksdb, rocksdb", "file, file", ", file"})
    void lateFoundersAndNewMembersTakeTheDefaultStorageOfTheCluster(@Nullable String named, String expected)
            throws Exception {
        Optional<String> storage = Optional.ofNullable(named);
        DescribeFounding.Result founder = new DescribeFounding.Result(
                other,
                Optional.of("living"),
                Optional.empty(),
                List.of(),
                List.of(SELF, other),
                Optional.empty(),
                storage,
                false);

        assertStorage(expected, List.of(OWN_ADDRESS, second), founder, JOINED);
        assertStorage(
                expected, List.of(second), member, new JoinCluster.Result("living", List.of(), List.of(), 1, storage));
    }

    private static void assertStorage(
            String expected, List<HostPort> addresses, DescribeFounding.Result answer, JoinCluster.Result joined)
            throws InterruptedException {
        ClusterEntry.Entered entered = enter(
                addresses,
                () -> false,
                (_, request) -> CompletableFuture.completedFuture(request instanceof JoinCluster ? joined : answer));
        assertEquals(expected, entered.identity().storage());
        assertEquals(expected, entered.defaultStorage());
    }

    @Test
    void brokerOfJGroupsRaftDoesNotAskABuiltInClusterToJoin() {
        ConfigException refused = assertThrows(
                ConfigException.class,
                () -> enter(
                        "jgroups-raft",
                        List.of(second),
                        () -> false,
                        (_, request) ->
                                CompletableFuture.completedFuture(request instanceof JoinCluster ? JOINED : member)));

        assertEquals(
                "cannot join the cluster at " + second
                        + ": broker 'a' uses consensus=jgroups-raft, but the cluster uses"
                        + " consensus=jgroups (builtin): start the broker with --set consensus=jgroups",
                refused.getMessage());
    }

    @Test
    void lateFounderTakesTheConsensusOfItsClusterUnlessItHasSetAnother() throws Exception {
        DescribeFounding.Result founder = new DescribeFounding.Result(
                other,
                Optional.of("living"),
                Optional.empty(),
                List.of(),
                List.of(SELF, other),
                Optional.of("custom"),
                Optional.empty(),
                false);
        CompletableFuture<Response> answer = CompletableFuture.completedFuture(founder);
        List<HostPort> both = List.of(OWN_ADDRESS, second);

        assertEquals("custom", enter(both, () -> false, (_, _) -> answer).consensus());
        assertThrows(ConfigException.class, () -> enter("jgroups-raft", both, () -> false, (_, _) -> answer));
    }

    @ParameterizedTest
    @CsvSource({"jgroups-raft, jgroups-raft", "jgroups, jgroups", ", jgroups", "custom, custom"})
    void founderWithoutASettingFollowsAnyOtherProposal(@Nullable String proposed, String expected) throws Exception {
        DescribeFounding.Result answer = new DescribeFounding.Result(
                other,
                Optional.empty(),
                free.freeToken(),
                free.listed(),
                List.of(),
                Optional.ofNullable(proposed),
                Optional.empty(),
                false);

        ClusterEntry.Entered entered =
                enter(List.of(OWN_ADDRESS, second), () -> false, (_, _) -> CompletableFuture.completedFuture(answer));

        assertEquals(expected, entered.consensus());
    }

    /** The other founder has taken its proposal from a third, whose setting has been removed since. */
    @Test
    void founderDoesNotFollowAProposalThatWasItselfAdopted() throws Exception {
        AtomicInteger questions = new AtomicInteger();

        ClusterEntry.Entered entered = enter(
                List.of(OWN_ADDRESS, second),
                () -> false,
                (_, _) -> CompletableFuture.completedFuture(new DescribeFounding.Result(
                        other,
                        Optional.empty(),
                        free.freeToken(),
                        free.listed(),
                        List.of(),
                        Optional.of(questions.incrementAndGet() > 2 ? "jgroups-raft" : "jgroups"),
                        Optional.empty(),
                        true)));

        assertEquals("jgroups-raft", entered.consensus());
    }

    @Test
    void brokerWithoutASettingJoinsAnEarlierVersionWithTheBuiltInEngine() throws Exception {
        ClusterEntry.Entered entered = enter(
                List.of(second),
                () -> false,
                (_, request) -> CompletableFuture.completedFuture(request instanceof JoinCluster ? JOINED : member));

        assertEquals("jgroups", entered.consensus());
    }

    @Test
    void brokersFoundAClusterOnlyWhenAllHaveTheSameConsensus() throws Exception {
        DescribeFounding.Result ofOtherConsensus = new DescribeFounding.Result(
                other,
                Optional.empty(),
                free.freeToken(),
                free.listed(),
                List.of(),
                Optional.of("jgroups-raft"),
                Optional.empty(),
                false);
        AtomicInteger questions = new AtomicInteger();

        ClusterEntry.Entered entered = enter(
                "jgroups",
                List.of(OWN_ADDRESS, second),
                () -> false,
                (_, request) -> CompletableFuture.completedFuture(
                        request instanceof JoinCluster
                                ? JOINED
                                : questions.incrementAndGet() > 3 ? member : ofOtherConsensus));

        assertEquals("living", entered.identity().clusterId());
    }

    /** A member that has restarted without a majority knows only the raft addresses of the others. */
    @Test
    void callAtTheRaftAddressKeepsListedBrokersFromFounding() throws Exception {
        AtomicInteger questions = new AtomicInteger();

        ClusterEntry.Entered entered = enter(
                List.of(OWN_ADDRESS, second),
                () -> true,
                (_, request) -> CompletableFuture.completedFuture(
                        request instanceof JoinCluster ? JOINED : questions.incrementAndGet() > 3 ? member : free));

        assertEquals("living", entered.identity().clusterId());
    }

    /** The leader replaces a member at another address only when the new broker asks every few seconds. */
    @Test
    void silentAddressDoesNotHoldUpTheNextJoin() throws Exception {
        HostPort silent = nobodyBut(second);
        CompletableFuture<Response> neverAnswered = new CompletableFuture<>();
        AtomicInteger joins = new AtomicInteger();

        enter(List.of(OWN_ADDRESS, second, silent), () -> false, (address, request) -> {
            if (address.equals(silent)) {
                return neverAnswered;
            } else if (request instanceof DescribeFounding) {
                return CompletableFuture.completedFuture(member);
            }
            return joins.incrementAndGet() == 1
                    ? CompletableFuture.failedFuture(new RequestException(ErrorCode.UNAVAILABLE, "not yet"))
                    : CompletableFuture.completedFuture(JOINED);
        });

        assertEquals(2, joins.get());
        assertFalse(neverAnswered.isCancelled(), "the broker has waited until its question timed out");
        neverAnswered.cancel(true);
    }

    private static ClusterEntry.Entered enter(
            List<HostPort> joinAddresses,
            BooleanSupplier isCalled,
            BiFunction<HostPort, Request<?>, CompletableFuture<? extends Response>> answers)
            throws InterruptedException {
        return enter(new ConsensusChoice("jgroups-raft", true, _ -> {}), joinAddresses, isCalled, answers);
    }

    private static ClusterEntry.Entered enter(
            String consensus,
            List<HostPort> joinAddresses,
            BooleanSupplier isCalled,
            BiFunction<HostPort, Request<?>, CompletableFuture<? extends Response>> answers)
            throws InterruptedException {
        return enter(new ConsensusChoice(consensus, false, _ -> {}), joinAddresses, isCalled, answers);
    }

    private static ClusterEntry.Entered enter(
            ConsensusChoice consensus,
            List<HostPort> joinAddresses,
            BooleanSupplier isCalled,
            BiFunction<HostPort, Request<?>, CompletableFuture<? extends Response>> answers)
            throws InterruptedException {
        PeerAnswers own = new PeerAnswers(SELF.id(), consensus.name());
        own.listening(SELF);
        own.defaultStorage("rocksdb");
        Scripted brokers = new Scripted(answers);
        return new ClusterEntry(
                        own,
                        new JoinAddresses(joinAddresses, own, "grpc", brokers, Optional.empty()),
                        new FormerPeers(Duration.ofNanos(1), isCalled, () -> false, own),
                        new ClusterJoin(
                                SELF, Optional.empty(), new StorageChoice("rocksdb", "", true), consensus, brokers),
                        ClusterEntry.TIMEOUT)
                .enter();
    }

    private static Founder broker(String name, HostPort address) {
        return new Founder(new BrokerId(name), UUID.randomUUID(), Map.of("grpc", address, BrokerInfo.RAFT, address));
    }

    private static HostPort nobodyBut(HostPort taken) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = socket.getLocalPort();
            return port == taken.port() ? nobodyBut(taken) : new HostPort("127.0.0.1", port);
        }
    }

    private record Scripted(BiFunction<HostPort, Request<?>, CompletableFuture<? extends Response>> answers)
            implements ClientTransport {
        @Override
        public Requests broker(HostPort address) {
            return new Requests() {
                @Override
                @SuppressWarnings("unchecked") // each script answers with the result of its request
                public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                    if (request instanceof DescribeBroker) {
                        return (CompletableFuture<R>) CompletableFuture.completedFuture(CurrentVersion.DESCRIPTION);
                    }
                    return (CompletableFuture<R>) answers.apply(address, request);
                }
            };
        }

        @Override
        public void close() {}
    }
}
