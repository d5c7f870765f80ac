package io.gokafka.distribution.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.RawConnection;
import io.gokafka.distribution.fixture.SecureCluster;
import io.gokafka.kit.process.Image;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Logins that fail, and sessions that end. */
@ExtendWith(SecureCluster.Shared.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
class LoginIT {
    private final SecureCluster cluster;

    LoginIT(SecureCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void wrongPasswordAndUnknownUserLookAlikeExceptInTheLog() throws Exception {
        String user = cluster.user();
        for (String mechanism : List.of("SCRAM-SHA-512", "PLAIN")) {
            assertEquals(
                    refusal(cluster.as(user, "mistyped", mechanism)),
                    refusal(cluster.as("nobody", "mistyped", mechanism)));
        }
        try (GokafkaClient client = cluster.grpc(cluster.trust().withPassword(user, "mistyped"))) {
            assertEquals(
                    ErrorCode.UNAUTHENTICATED,
                    assertThrows(RequestException.class, () -> client.brokers().list())
                            .code());
        }
        cluster.awaitLine("user=" + user + " host=127.0.0.1", "wrong password");
        cluster.awaitLine("user=nobody", "unknown user");
        assertFalse(cluster.logs().contains("mistyped"));
    }

    private static String refusal(Kafka kafka) {
        try (Admin admin = kafka.admin()) {
            return assertThrows(
                            SaslAuthenticationException.class,
                            () -> Kafka.get(admin.describeCluster().nodes()))
                    .toString();
        }
    }

    @Test
    void beforeALoginOnlySmallStepsOfALoginAreTaken() throws Exception {
        try (RawConnection asking = cluster.raw();
                RawConnection large = cluster.raw();
                RawConnection kerberos = cluster.raw()) {
            asking.send(ApiKeys.METADATA, (short) 9, new MetadataRequestData());
            assertTrue(asking.isClosedByBroker());
            large.sendBytes(new byte[] {0, 2, 0, 0, 0, 36, 0, 1, 0, 0, 0, 0}); // the start of a login of 128 KiB
            String refusal = new SaslAuthenticateResponseData(large.receive((short) 0), (short) 1).errorMessage();
            assertTrue(refusal.contains("maximum token size is 65536 bytes"), refusal);
            assertTrue(large.isClosedByBroker());
            var answer = new SaslHandshakeResponseData(
                    kerberos.call(
                            ApiKeys.SASL_HANDSHAKE, (short) 1, new SaslHandshakeRequestData().setMechanism("GSSAPI")),
                    (short) 1);
            assertEquals(Errors.UNSUPPORTED_SASL_MECHANISM.code(), answer.errorCode());
            assertTrue(kerberos.isClosedByBroker());
        }
    }

    @Test
    void oldClientsLogInWithBareMessages() throws Exception {
        String user = cluster.user();
        try (RawConnection connection = cluster.raw()) {
            connection.call(ApiKeys.SASL_HANDSHAKE, (short) 0, new SaslHandshakeRequestData().setMechanism("PLAIN"));
            assertEquals(0, connection.exchange(plain(user).getBytes(UTF_8)).length);
            assertServed(connection);
        }
    }

    @Test
    void connectionsEndWithTheirUserOrPassword() throws Exception {
        String deleted = cluster.user();
        String changed = cluster.user();
        try (RawConnection one = cluster.raw();
                RawConnection other = cluster.raw();
                GokafkaClient admin = cluster.brokers.connect();
                GokafkaClient grpc = cluster.grpc(cluster.trust().withPassword(changed, SecureCluster.PASSWORD))) {
            SecureCluster.logIn(one, "PLAIN", plain(deleted));
            SecureCluster.logIn(other, "PLAIN", plain(changed));
            assertServed(one);
            admin.access().deleteUser(deleted);
            assertTrue(one.isClosedByBroker());

            assertServed(other);
            assertEquals(3, grpc.brokers().list().size());
            admin.access().changePassword(changed, "another");
            assertTrue(other.isClosedByBroker());
            assertEquals(
                    ErrorCode.UNAUTHENTICATED,
                    assertThrows(RequestException.class, () -> grpc.brokers().list())
                            .code());
        }
    }

    @Test
    void recreatingAUserDoesNotReviveItsCertificate() throws Exception {
        String user = cluster.user();
        try (GokafkaClient admin = cluster.brokers.connect();
                GokafkaClient old = withNewCertificate(user)) {
            assertEquals(3, old.brokers().list().size());
            admin.access().deleteUser(user);
            assertDeleted(old);

            admin.access().createUser(user, "another");
            try (GokafkaClient renewed = withNewCertificate(user)) {
                assertEquals(3, renewed.brokers().list().size());
            }
            assertDeleted(old);
        }
    }

    private GokafkaClient withNewCertificate(String user) throws Exception {
        cluster.launch("secure", "certificate", user);
        return GokafkaClient.connect(ClientConfig.of(cluster.brokers.bootstrap())
                .withSecurityOf(cluster.folder.resolve("clients/" + user + ".properties")));
    }

    private static void assertDeleted(GokafkaClient client) {
        RequestException rejection =
                assertThrows(RequestException.class, () -> client.brokers().list());
        assertEquals(ErrorCode.UNAUTHENTICATED, rejection.code());
        assertTrue(rejection.toString().contains("was deleted"), rejection::toString);
    }

    @Test
    void connectionEndsWithItsTokenUnlessTheSameUserLogsInAgain() throws Exception {
        try (RawConnection expiring = cluster.raw();
                RawConnection renewed = cluster.raw()) {
            String soon = bearer("app", 10);
            long lifetime = SecureCluster.logIn(expiring, "OAUTHBEARER", soon).sessionLifetimeMs();
            assertTrue(lifetime > 0 && lifetime <= 10_000);
            SecureCluster.logIn(renewed, "OAUTHBEARER", soon);
            assertTrue(SecureCluster.logIn(renewed, "OAUTHBEARER", bearer("app", 600))
                            .sessionLifetimeMs()
                    > 500_000);

            assertTrue(expiring.isClosedByBroker());
            assertServed(renewed);
            assertEquals(
                    Errors.SASL_AUTHENTICATION_FAILED.code(),
                    SecureCluster.logIn(renewed, "OAUTHBEARER", bearer("other", 600))
                            .errorCode());
        }
    }

    @Test
    void onlyHealthNeedsNoLogin() throws Exception {
        BrokerNode node = cluster.brokers.node(0);
        assertEquals(200, node.status("/health/ready"));
        assertEquals(
                "ok\n", cluster.https(node, "/health/ready", cluster.trust()).body());
        assertEquals(401, node.status("/cluster"));
        assertEquals(401, cluster.https(node, "/cluster", cluster.trust()).statusCode());
        String token = cluster.token("admin", Duration.ofHours(1));
        assertEquals(
                200,
                cluster.https(node, "/cluster", cluster.trust().withToken(() -> token))
                        .statusCode());
        try (GokafkaClient plain = GokafkaClient.connect(ClientConfig.of(node.grpc()));
                GokafkaClient nameless = cluster.grpc(cluster.trust())) {
            assertEquals(
                    ErrorCode.UNAUTHENTICATED,
                    assertThrows(RequestException.class, () -> plain.brokers().list())
                            .code());
            assertEquals(
                    ErrorCode.UNAUTHENTICATED,
                    assertThrows(
                                    RequestException.class,
                                    () -> nameless.brokers().list())
                            .code());
        }
        assertTrue(Image.built()
                .run("topics", "list", "--bootstrap-server", node.grpc())
                .err()
                .contains("pass --command-config FILE"));
    }

    private static String plain(String user) {
        return "\0" + user + "\0" + SecureCluster.PASSWORD;
    }

    private String bearer(String user, int seconds) throws Exception {
        return "n,,\1auth=Bearer " + cluster.token(user, Duration.ofSeconds(seconds)) + "\1\1";
    }

    private static void assertServed(RawConnection connection) throws IOException {
        assertFalse(new MetadataResponseData(
                        connection.call(ApiKeys.METADATA, (short) 9, new MetadataRequestData()), (short) 9)
                .brokers()
                .isEmpty());
    }
}
