package io.gokafka.kafkatests;

import io.gokafka.api.security.ScramCredential;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Gives gokafka a listener for each listener of a Kafka broker. Many tests of ACLs name the user of a plaintext listener by a plugin. A
 * {@link LoginProxy} logs in as that user.
 */
final class Listeners {
    /** Its clients have all rights. */
    static final ListenerName OF_ADAPTER = new ListenerName("ADAPTER");

    private static final String ADMIN = "adapter";
    private static final Map<String, List<ScramCredential>> CREDENTIALS = new ConcurrentHashMap<>();

    private record Key(int broker, String listener) {}

    private static final AtomicInteger PORTS_GIVEN = new AtomicInteger();

    private final Map<Key, Integer> ports = new HashMap<>();
    private final List<LoginProxy> proxies = new ArrayList<>();
    private final Map<String, String> passwords = new HashMap<>();

    static boolean hasAuthorizer(KafkaConfig config) {
        return !Objects.requireNonNullElse(config.getString("authorizer.class.name"), "")
                .isEmpty();
    }

    /** Returns the broker's settings. Without security gokafka has no users, so the tests of users need security too. */
    Map<String, String> open(KafkaConfig config, boolean needsUsers) {
        List<Endpoint> listeners = new ArrayList<>(CollectionConverters.asJava(config.dataPlaneListeners()));
        boolean isSecured =
                needsUsers || hasAuthorizer(config) || listeners.stream().anyMatch(Listeners::isSasl);
        listeners.add(new Endpoint(OF_ADAPTER.value(), SecurityProtocol.PLAINTEXT, "", 0));
        Map<String, String> settings = new HashMap<>();
        BiConsumer<String, String> add = (key, item) -> settings.merge(key, item, (a, b) -> a + "," + b);
        for (Endpoint listener : listeners) {
            String name = "listener" + listeners.indexOf(listener);
            int own = nextPort();
            int advertised = isSecured && !isSasl(listener) ? proxy(own, userOf(config, listener)) : own;
            if (isSasl(listener)) {
                passwords.putAll(Map.of("plain-admin", "plain-admin-secret", "scram-admin", "scram-admin-secret"));
            }
            ports.put(new Key(config.nodeId(), listener.listener()), advertised);
            add.accept("kafka-listeners", name + "://127.0.0.1:" + own);
            add.accept("kafka-advertised-listeners", name + "://localhost:" + advertised);
            add.accept("kafka-listener-security", name + (isSecured ? ":SASL_PLAINTEXT" : ":PLAINTEXT"));
        }
        if (isSecured) {
            settings.putAll(Map.of(
                    "security",
                    "allowed",
                    "super-users",
                    ADMIN + ";" + superUsers(config),
                    "initial-users-file",
                    usersFile()));
        }
        return settings;
    }

    private static boolean isSasl(Endpoint listener) {
        return listener.securityProtocol() == SecurityProtocol.SASL_PLAINTEXT;
    }

    /** A Kafka broker without an authorizer, or one that allows everyone, allows everything to the tests' users. */
    private static String superUsers(KafkaConfig config) {
        return hasAuthorizer(config) && !"true".equals(config.originals().get("allow.everyone.if.no.acl.found"))
                ? config.originals()
                        .getOrDefault("super.users", ADMIN)
                        .toString()
                        .replace("User:", "")
                : "plain-admin;scram-admin;scram-user;scram-user2";
    }

    private static String userOf(KafkaConfig config, Endpoint listener) {
        if (!hasAuthorizer(config) || listener.listener().equals(OF_ADAPTER.value())) {
            return ADMIN;
        }
        KafkaPrincipalBuilder users = ChannelBuilders.createPrincipalBuilder(
                config.valuesWithPrefixOverride(new ListenerName(listener.listener()).configPrefix()), null, null);
        return users.build(new PlaintextAuthenticationContext(InetAddress.getLoopbackAddress(), listener.listener()))
                .getName()
                .replace("ANONYMOUS", ADMIN);
    }

    /** Each worker process uses its own 500 ports. The ports lie below the range for outgoing connections. */
    private static int nextPort() {
        return Integer.getInteger("first.port", 6000) + PORTS_GIVEN.getAndIncrement() % 500;
    }

    private int proxy(int port, String user) {
        passwords.put(user, LoginProxy.PASSWORD);
        proxies.add(new LoginProxy(port, user));
        return proxies.getLast().port();
    }

    private String usersFile() {
        List<String> lines = new ArrayList<>();
        passwords.forEach((user, password) -> CREDENTIALS
                .computeIfAbsent(password, _ -> ScramCredential.allOf(password, new SecureRandom()))
                .forEach(credential -> lines.add(user + " " + credential.encoded())));
        try {
            return Files.write(Files.createTempFile("users", ".txt"), lines).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The listener of a controller is the adapter's listener. */
    int port(int broker, ListenerName listener) {
        return Objects.requireNonNull(
                ports.getOrDefault(new Key(broker, listener.value()), ports.get(new Key(broker, OF_ADAPTER.value()))));
    }

    void close() {
        proxies.forEach(LoginProxy::close);
    }
}
