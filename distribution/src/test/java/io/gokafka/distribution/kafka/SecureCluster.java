package io.gokafka.distribution.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Three brokers that run with what {@code secure init} has made, with an SSL listener and tokens besides. Each user's password is "secret". */
final class SecureCluster implements AutoCloseable {
    static final String PASSWORD = "secret";

    final Path directory;
    final Path folder;
    final TestCluster brokers;
    private final ECKey signer = new ECKeyGenerator(Curve.P_256).keyID("1").generate();

    /** Gives test classes one cluster together. */
    static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SecureCluster.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(SecureCluster.class);
        }
    }

    SecureCluster() throws Exception {
        this(_ -> {});
    }

    /** @param prepare gets each broker before the broker starts */
    SecureCluster(Consumer<BrokerNode> prepare) throws Exception {
        this(Timing.RELAXED, prepare);
    }

    SecureCluster(Timing timing, Consumer<BrokerNode> prepare) throws Exception {
        directory = Files.createTempDirectory("gokafka-secure-it");
        folder = directory.resolve("secure");
        Image.built().secureInit(directory);
        Path keys = Files.writeString(directory.resolve("jwks.json"), new JWKSet(signer).toString());
        brokers = new TestCluster(
                directory,
                timing,
                "kafka-listeners=ssl://127.0.0.1:0",
                "registry-addr=127.0.0.1:0",
                "oauth-jwks=" + keys,
                "oauth-issuer=tests",
                "oauth-groups-claim=groups",
                "oauth-audience=gokafka",
                "group-heartbeat-interval=1s");
        brokers.logInWith(properties());
        boolean started = false;
        try {
            start(prepare);
            started = true;
        } finally {
            if (!started) {
                close();
            }
        }
    }

    private void start(Consumer<BrokerNode> prepare) throws IOException {
        BrokerNode first = brokers.add();
        BrokerNode second = brokers.add();
        BrokerNode third = brokers.add();
        brokers.nodes().forEach(prepare);
        first.start("--config", "secure/broker.properties");
        brokers.awaitReady(first);
        second.start("--config", "secure/broker.properties", "--join-addr", first.grpc());
        third.start("--config", "secure/broker.properties", "--join-addr", first.http());
        brokers.nodes().forEach(brokers::awaitReady);
        brokers.awaitVoters(3);
    }

    /** Starts a broker again, and waits until it is ready. */
    void restart(BrokerNode node) throws IOException {
        node.start("--config", "secure/broker.properties");
        brokers.awaitReady(node);
    }

    Path properties() {
        return folder.resolve("client.properties");
    }

    /** Runs a client command that must succeed, as the administrator. */
    String gokafka(String... args) {
        return brokers.run(args);
    }

    Image.Result attempt(String... args) {
        return brokers.attempt(args);
    }

    /** Runs a command that must succeed through the launcher, beside the folder {@code secure}. */
    String launch(String... args) throws Exception {
        Image.Result result =
                Image.built().run(directory, Map.of("GOKAFKA_BOOTSTRAP_SERVER", brokers.bootstrap()), args);
        assertEquals(0, result.exit(), result::toString);
        return result.out();
    }

    /** The clients of a properties file, with some settings changed. */
    static Kafka clients(String bootstrap, Path file, Map<String, Object> changed) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Files.readString(file)));
        Map<String, Object> all = new HashMap<>(changed);
        properties.forEach((key, value) -> all.putIfAbsent((String) key, value));
        return new Kafka(bootstrap, Optional.empty(), all);
    }

    Kafka admin() throws IOException {
        return clients(KafkaCluster.bootstrap(brokers), properties(), Map.of());
    }

    Kafka as(String user) throws IOException {
        return as(user, PASSWORD, "SCRAM-SHA-512");
    }

    Kafka as(String user, String password, String mechanism) throws IOException {
        String module = "org.apache.kafka.common.security."
                + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
        return clients(
                KafkaCluster.bootstrap(brokers),
                properties(),
                Map.of(
                        "sasl.mechanism",
                        mechanism,
                        "sasl.jaas.config",
                        module + " required username=\"" + user + "\" password=\"" + password + "\";"));
    }

    /** A new user, who may do all with the topics, groups and transactional ids that begin with these names. All brokers know it. */
    String user(String... prefixes) {
        String user = Kafka.name("user");
        try (GokafkaClient client = brokers.connect()) {
            client.access()
                    .addRules(Stream.of(prefixes)
                            .flatMap(prefix -> Stream.of(
                                            ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                                    .map(type -> Acl.allow(user, Operation.ALL, type, prefix + "*")))
                            .toList());
            client.access().createUser(user, PASSWORD);
        }
        return user;
    }

    String token(String user, Duration lifetime, String... groups) throws JOSEException {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("1").build(),
                new JWTClaimsSet.Builder()
                        .subject(user)
                        .claim("groups", List.of(groups))
                        .issuer("tests")
                        .audience("gokafka")
                        .expirationTime(Date.from(Instant.now().plus(lifetime)))
                        .build());
        token.sign(new ECDSASigner(signer));
        return token.serialize();
    }

    ClientSecurity trust() {
        return ClientSecurity.trusting(folder.resolve("ca.pem"));
    }

    GokafkaClient grpc(ClientSecurity security) {
        return GokafkaClient.connect(
                ClientConfig.of(brokers.bootstrap()).withClientId("__broker").withSecurity(security));
    }

    HttpResponse<String> https(BrokerNode node, String path, ClientSecurity security) throws Exception {
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(security.tls()).build()) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + node.http() + path));
            security.authorization().ifPresent(header -> request.header("Authorization", header.get()));
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** A connection to the first broker that has not logged in. */
    RawConnection raw() throws IOException {
        return raw(brokers.node(0));
    }

    RawConnection raw(BrokerNode node) throws IOException {
        return new RawConnection(node.kafka(), trust().tls().getSocketFactory());
    }

    static SaslAuthenticateResponseData logIn(RawConnection connection, String mechanism, String message)
            throws IOException {
        connection.call(ApiKeys.SASL_HANDSHAKE, (short) 1, new SaslHandshakeRequestData().setMechanism(mechanism));
        return new SaslAuthenticateResponseData(
                connection.call(
                        ApiKeys.SASL_AUTHENTICATE,
                        (short) 2,
                        new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8))),
                (short) 2);
    }

    /** Waits for a line in some broker's log or audit log that has all of these. */
    void awaitLine(String... parts) {
        Await.until(
                "a line with " + List.of(parts),
                Duration.ofSeconds(20),
                () -> logs().lines().anyMatch(line -> Stream.of(parts).allMatch(line::contains)));
    }

    String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (BrokerNode node : brokers.nodes()) {
            all.append(node.logText())
                    .append(Files.readString(directory.resolve(node.id()).resolve("audit.log")));
        }
        return all.toString();
    }

    @Override
    public void close() throws IOException {
        brokers.closeAndDelete();
    }
}
