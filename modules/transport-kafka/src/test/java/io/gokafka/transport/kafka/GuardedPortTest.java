package io.gokafka.transport.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Logins;
import io.gokafka.api.access.Quotas;
import io.gokafka.api.access.Rights;
import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.api.transport.AcceptedConnection;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.tls.GuardedTls;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A listener with SASL and two places. The message of a login is the user's name, and the user "nobody" has no rights. */
@Timeout(60)
class GuardedPortTest {
    private static final short V0 = 0;
    private static final short V1 = 1;

    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private final Set<Boolean> onVirtualThread = ConcurrentHashMap.newKeySet();
    private final List<RawClient> clients = new ArrayList<>();
    private final Transport transport = new KafkaTransportProvider()
            .start(new TransportContext(
                    new RefusingBroker(),
                    new Settings(Map.of(
                            "kafka-addr",
                            "127.0.0.1:0",
                            "kafka-security",
                            "SASL_PLAINTEXT",
                            "kafka-max-connections",
                            "2")),
                    1 << 20,
                    TopicDirectory.EMPTY,
                    new Security(
                            SecurityMode.REQUIRED,
                            Optional.empty(),
                            Optional.of(new ByName()),
                            new AllButNobody(),
                            Quotas.NONE,
                            AddressLimit.NONE),
                    InstantSource.system()));

    @AfterEach
    void close() {
        clients.forEach(RawClient::close);
        transport.close();
    }

    @Test
    void strangersAndAUserWithAllPlacesKeepNoAdministratorOut() {
        connect();
        connect();
        loggedIn("nobody");
        RawClient newest = loggedIn("nobody");
        assertThrows(UncheckedIOException.class, () -> loggedIn("nobody"));
        awaitRefusal("see kafka-max-connections");
        assertEquals(1, describe(loggedIn("admin"), 1));
        assertTrue(newest.isClosedByServer());
    }

    @Test
    void loginsWithoutTlsFromOtherMachinesNeedAChoiceForThatListener() {
        assertNoStart("set kafka-allow-sasl-plaintext=kafka-addr", "SASL_PLAINTEXT", "");
        assertNoStart("has no such listener", "SASL_PLAINTEXT", "mesh");
        assertNoStart("which uses PLAINTEXT", "PLAINTEXT", "kafka-addr");
    }

    private void assertNoStart(String words, String protocol, String allowed) {
        Settings settings = new Settings(
                Map.of("kafka-addr", "0.0.0.0:0", "kafka-security", protocol, "kafka-allow-sasl-plaintext", allowed));
        Security security = new Security(
                SecurityMode.REQUIRED,
                Optional.empty(),
                Optional.of(new ByName()),
                new AllButNobody(),
                Quotas.NONE,
                AddressLimit.NONE);
        TransportContext context = new TransportContext(
                new RefusingBroker(), settings, 1 << 20, TopicDirectory.EMPTY, security, InstantSource.system());
        String refusal = assertThrows(ConfigException.class, () -> new KafkaTransportProvider().start(context))
                .toString();
        assertTrue(refusal.contains(words), refusal);
    }

    /** This listener may lack TLS only because it is on loopback. */
    @Test
    void whereSecurityIsRequiredNoPlainConnectionOfAnotherPortIsAdopted() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            assertFalse(transport.adopt(new AcceptedConnection(channel, ByteBuffer.allocate(4), "grpc")));
        }
    }

    @Test
    void listenerWithTlsNamesTheGrpcAddressToACommand() throws Exception {
        Security security = new Security(
                SecurityMode.REQUIRED,
                Optional.of(new GuardedTls(SSLContext.getDefault(), SSLContext.getDefault())),
                Optional.of(new ByName()),
                new AllButNobody(),
                Quotas.NONE,
                AddressLimit.NONE);
        Settings settings = new Settings(Map.of("kafka-addr", "127.0.0.1:0", "grpc-advertised-addr", "one.example:0"));
        try (Transport secured = new KafkaTransportProvider()
                        .start(new TransportContext(
                                new RefusingBroker(),
                                settings,
                                1 << 20,
                                TopicDirectory.EMPTY,
                                security,
                                InstantSource.system()));
                Socket command = new Socket("127.0.0.1", secured.boundAddress().port())) {
            command.setSoTimeout(20_000);
            command.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));

            String answer = new String(command.getInputStream().readAllBytes(), ISO_8859_1);

            assertTrue(answer.endsWith("connect to one.example:9092 (grpc-addr)."), answer);
        }
    }

    @Test
    void largestTokenPassesAndALargerOneIsToldTheLimit() {
        assertEquals(
                0, logIn(connect(), "x".repeat(PortLimits.TOKEN_BYTES + 30)).errorCode());
        SaslAuthenticateResponseData refused = logIn(connect(), "x".repeat(1 << 20));
        assertEquals(Errors.SASL_AUTHENTICATION_FAILED.code(), refused.errorCode());
        assertTrue(refused.errorMessage().contains("maximum token size is 65536 bytes"), refused.errorMessage());
    }

    @Test
    void strangerCannotAskForTheVersionsWithoutEnd() {
        RawClient stranger = connect();
        assertThrows(UncheckedIOException.class, () -> {
            for (int i = 0; i < 100; i++) {
                stranger.send(RawClient.frame(V0, i, new ApiVersionsRequestData()));
                stranger.receive(i, ApiKeys.API_VERSIONS, V0, new ApiVersionsResponseData());
            }
        });
        awaitRefusal("more than 16 requests before authenticating");
    }

    @Test
    void onlyARequestOfManyPartsLeavesTheVirtualThreads() {
        RawClient client = loggedIn("admin");
        assertEquals(PortLimits.CHEAP_PARTS, describe(client, PortLimits.CHEAP_PARTS));
        assertEquals(Set.of(true), onVirtualThread);
        onVirtualThread.clear();
        assertEquals(
                PortLimits.PARTS_WITHOUT_PERMISSIONS + 1, describe(client, PortLimits.PARTS_WITHOUT_PERMISSIONS + 1));
        assertEquals(Set.of(false), onVirtualThread);
    }

    @Test
    void userWithoutRightsMaySendFewerPartsAndBytes() {
        RawClient client = loggedIn("nobody");
        assertEquals(PortLimits.PARTS_WITHOUT_PERMISSIONS, describe(client, PortLimits.PARTS_WITHOUT_PERMISSIONS));
        assertThrows(UncheckedIOException.class, () -> describe(client, PortLimits.PARTS_WITHOUT_PERMISSIONS + 1));
        loggedIn("nobody")
                .send(ByteBuffer.allocate(6)
                        .putInt(PortLimits.REQUEST_BYTES_WITHOUT_PERMISSIONS + 1)
                        .array());
        awaitRefusal("users without any permissions are limited to 4194304");
    }

    @Test
    void headerWithVeryManyTaggedFieldsCostsTheConnection() {
        int fields = 100_000;
        ByteBuffer frame = ByteBuffer.allocate(4 + 10 + 3 + 2 * fields + 3);
        frame.putInt(frame.capacity() - 4).putShort(ApiKeys.API_VERSIONS.id).putShort((short) 3);
        frame.putInt(1).putShort((short) -1).put(new byte[] {(byte) 0xa0, (byte) 0x8d, 0x06});
        frame.position(frame.position() + 2 * fields).put(new byte[] {1, 1, 0});
        RawClient client = loggedIn("admin");
        client.send(frame.array());
        assertThrows(
                UncheckedIOException.class,
                () -> client.receive(1, ApiKeys.API_VERSIONS, (short) 3, new ApiVersionsResponseData()));
    }

    private void awaitRefusal(String words) {
        Await.until("the log says: " + words, () -> refusals.stream().anyMatch(why -> why.contains(words)));
    }

    private RawClient connect() {
        clients.add(new RawClient(transport.boundAddress()));
        return clients.getLast();
    }

    private RawClient loggedIn(String user) {
        RawClient client = connect();
        assertEquals(0, logIn(client, user).errorCode());
        return client;
    }

    private static SaslAuthenticateResponseData logIn(RawClient client, String message) {
        client.send(RawClient.frame(V1, 1, new SaslHandshakeRequestData().setMechanism("NAME")));
        client.receive(1, ApiKeys.SASL_HANDSHAKE, V1, new SaslHandshakeResponseData());
        client.send(RawClient.frame(V1, 2, new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8))));
        return client.receive(2, ApiKeys.SASL_AUTHENTICATE, V1, new SaslAuthenticateResponseData());
    }

    /** Returns how many groups the answer has. */
    private static int describe(RawClient client, int groups) {
        client.send(
                RawClient.frame(V0, 3, new DescribeGroupsRequestData().setGroups(Collections.nCopies(groups, "g"))));
        return client.receive(3, ApiKeys.DESCRIBE_GROUPS, V0, new DescribeGroupsResponseData())
                .groups()
                .size();
    }

    private final class RefusingBroker implements Requests {
        private final RequestException denied = new RequestException(ErrorCode.GROUP_DENIED, "no");

        @Override
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            onVirtualThread.add(Thread.currentThread().isVirtual());
            return CompletableFuture.failedFuture(denied);
        }
    }

    private static final class AllButNobody implements Rights {
        @Override
        public boolean hasAny(Session session) {
            return !session.user().equals("nobody");
        }

        @Override
        public boolean has(RequestContext client, Right right) {
            return hasAny(client.session());
        }

        @Override
        public Optional<Failure> check(RequestContext client, Right right, String request) {
            return has(client, right) ? Optional.empty() : Optional.of(Failure.of(ErrorCode.CLUSTER_DENIED, "no"));
        }
    }

    private final class ByName implements Logins {
        @Override
        public List<String> mechanisms(boolean encrypted) {
            return List.of("NAME");
        }

        @Override
        public SaslExchange sasl(String mechanism, String remote) {
            return new SaslExchange() {
                private Optional<Session> session = Optional.empty();

                @Override
                public byte[] respond(byte[] message) {
                    String user = new String(message, UTF_8);
                    session = Optional.of(() -> user);
                    return new byte[0];
                }

                @Override
                public Optional<Session> session() {
                    return session;
                }
            };
        }

        @Override
        public Session byHeader(String authorization, String remote) {
            throw new AssertionError("Kafka's protocol has no such header");
        }

        @Override
        public Optional<Session> byCertificate(SSLSession tls, String remote) {
            return Optional.empty();
        }

        @Override
        public void logRejection(String remote, String why) {
            refusals.add(why);
        }
    }
}
