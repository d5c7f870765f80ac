package io.gokafka.harness.cluster;

import io.gokafka.api.config.Settings;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.client.ClientConfig;
import io.gokafka.kit.process.Shell;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How all brokers and clients of this process connect: in plain, or after {@link #secure} by TLS and as the user admin. */
public final class Credentials {
    /** All addresses that a broker can have in the network namespaces. */
    private static final String HOSTS = IntStream.rangeClosed(1, 100)
            .mapToObj(number -> "10.77.0." + number)
            .collect(Collectors.joining(","));

    private static final Credentials PLAIN = new Credentials(List.of(), Map.of(), Map.of(), Optional.empty());

    private static volatile Credentials current = PLAIN;

    private final List<String> brokerFlags;
    private final Map<String, Object> kafka;
    private final Map<String, String> librdkafka;
    private final Optional<ClientSecurity> grpc;

    private Credentials(
            List<String> brokerFlags,
            Map<String, Object> kafka,
            Map<String, String> librdkafka,
            Optional<ClientSecurity> grpc) {
        this.brokerFlags = brokerFlags;
        this.kafka = kafka;
        this.librdkafka = librdkafka;
        this.grpc = grpc;
    }

    /** For a run without TLS; before any of its brokers starts. */
    public static void plain() {
        current = PLAIN;
    }

    /** Runs {@code secure init} for a run; before any of its brokers starts. */
    public static void secure(Layout layout) throws IOException {
        Path folder = layout.directory().resolve("secure").toAbsolutePath();
        Shell.run(
                layout.image().resolve("bin/gokafka").toString(),
                "secure",
                "init",
                "--hosts",
                HOSTS,
                "--out",
                folder.toString());
        Path file = folder.resolve("client.properties");
        Properties properties = new Properties();
        properties.load(new StringReader(Files.readString(file)));
        Map<String, Object> kafka = new HashMap<>();
        properties.forEach((key, value) -> kafka.put((String) key, value));
        current = new Credentials(
                List.of("--config", folder.resolve("broker.properties").toString()),
                Map.copyOf(kafka),
                Files.readAllLines(folder.resolve("kcat.conf")).stream()
                        .filter(line -> line.contains("=") && !line.startsWith("#"))
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1])),
                ClientConfig.of(properties.getProperty("bootstrap.servers"))
                        .withSecurityOf(file)
                        .security());
    }

    static List<String> brokerFlags() {
        return current.brokerFlags;
    }

    /** What each Kafka client begins with. */
    public static Map<String, Object> kafka() {
        return current.kafka;
    }

    /** What each librdkafka client begins with. */
    public static Map<String, String> librdkafka() {
        return current.librdkafka;
    }

    /** The configuration of a client of ours. */
    public static ClientConfig config(String bootstrap) {
        ClientConfig plain = ClientConfig.of(bootstrap);
        return current.grpc.map(plain::withSecurity).orElse(plain);
    }

    /** Connections for a client that is put together by hand. */
    public static ClientTransport open(ClientTransportProvider provider) {
        Optional<ClientSecurity> security = current.grpc;
        return security.isEmpty()
                ? provider.open(Settings.defaults())
                : provider.open(Settings.defaults(), security.get());
    }
}
