package io.gokafka.cli.command.server;

import com.beust.jcommander.Parameter;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.config.MonitoringKeys;
import io.gokafka.broker.config.PluginKeys;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.config.ThisHost;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.cli.command.apply.ApplyCommand;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.NameValue;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.ManifestReader;
import io.gokafka.launcher.local.ApiPort;
import io.gokafka.launcher.local.LocalCluster;
import io.gokafka.launcher.local.Node;
import io.gokafka.launcher.local.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "start a multi-broker cluster on this machine",
        examples = {"gokafka cluster", "gokafka cluster --brokers 1 --data-dir ./demo --apply topics.yaml"},
        details = """
                Each broker runs in its own process. `node1` uses ports 9092 (gRPC and Kafka), 29092 (Kafka only),
                19092 (Raft) and 8080 (HTTP), and the other brokers use consecutive ports. If data already exists, the
                same cluster restarts, even on different ports. Each line of output is prefixed with the broker's name.
                `cluster` waits for a slow broker as long as its process is running. If one broker stops, the others
                keep running; Ctrl-C stops them all. `cluster` does not read `/etc/gokafka/gokafka.properties`.

                Unless `object-store` is set, backups go to `backups` in the data directory. The default ports of the
                [schema registry](docs/guides/schemas.md) and the [REST API](docs/reference/http-api.md#the-rest-api)
                shift with `--http-port`, and free ports are chosen if the defaults are in use.

                `--apply` runs [`apply`](#apply) once the cluster is ready, and stops the cluster if it fails.
                Credentials come from `GOKAFKA_COMMAND_CONFIG`, or from `client.properties` next to the `--config`
                file.
                """)
public final class ClusterCommand implements Command {
    private static final int MAX_BROKERS = 9;
    private static final int HTTP_PORT = 8080;

    @Parameter(names = "--brokers", order = 1, placeholder = "N", description = "Number of brokers, 1 to 9 (default 3)")
    private int brokers = 3;

    @Parameter(
            names = "--data-dir",
            order = 2,
            placeholder = "DIR",
            description = "Data directory, with one subdirectory per broker (default ./data)")
    private Path dataDir = Path.of("data");

    @Parameter(
            names = "--grpc-port",
            order = 3,
            placeholder = "PORT",
            description = "First broker's client port; the other brokers use consecutive ports (default 9092)")
    private int grpcPort = 9092;

    @Parameter(
            names = "--kafka-port",
            order = 4,
            placeholder = "PORT",
            description = "First broker's Kafka-only port (default 29092)")
    private int kafkaPort = 29092;

    @Parameter(
            names = "--raft-port",
            order = 5,
            placeholder = "PORT",
            description = "First broker's replication port (default 19092)")
    private int raftPort = 19092;

    @Parameter(
            names = "--http-port",
            order = 6,
            placeholder = "PORT",
            description = "First broker's port for the console, metrics and health checks (default 8080)")
    private int httpPort = HTTP_PORT;

    @Parameter(
            names = "--registry-port",
            order = 6,
            placeholder = "PORT",
            description = "First broker's schema registry port; 0 to disable (default 18081, or a free port)")
    private @Nullable Integer registryPort;

    @Parameter(
            names = "--rest-port",
            order = 6,
            placeholder = "PORT",
            description = "First broker's REST API port; 0 to disable (default 28080, or a free port)")
    private @Nullable Integer restPort;

    @Parameter(names = "--config", order = 7, placeholder = "FILE", description = "Configuration file for all brokers")
    private @Nullable Path config;

    @Parameter(
            names = "--set",
            order = 8,
            placeholder = "KEY=VALUE",
            description = "Setting to apply to all brokers; may be repeated")
    private List<String> settings = new ArrayList<>();

    @Parameter(
            names = "--apply",
            order = 9,
            placeholder = "FILE",
            description = "Topics, queues and users to create once the cluster is ready; see 'gokafka help apply'")
    private @Nullable Path applied;

    @Override
    public ExitCode run(Invocation invocation) throws Exception {
        invocation.plain().end();
        Manifest manifest = applied == null ? null : ManifestReader.read(applied);
        config = config == null ? localClusterConfig() : config;
        Settings common = common(invocation.terminal());
        List<Node> nodes = nodes(common.get(PluginKeys.TRANSPORTS).contains("kafka"));
        nodes = with(ApiPort.REGISTRY, registryPort, nodes, common);
        nodes = with(ApiPort.REST, restPort, nodes, common);
        Path launcher = Launcher.find();
        Ports.check(nodes);
        LocalCluster cluster =
                new LocalCluster(launcher, nodes, further(invocation.terminal(), common), invocation.err());
        invocation.stop().onStop(cluster::stop, Duration.ofSeconds(5));
        try {
            cluster.start();
            if (manifest != null) {
                ApplyCommand.applyAt(
                        nodes.getFirst().grpc(), login(invocation.terminal(), common), manifest, invocation);
            }
            boolean isSafe = brokers > 2 && common.get(TopicKeys.DEFAULT_REPLICATION_FACTOR) > 2;
            String scheme = common.get(SecurityKeys.MODE) == SecurityMode.REQUIRED ? "https://" : "http://";
            new ClusterBanner(launcher, nodes, cluster.pids(), scheme, isPlaintext(invocation.terminal(), common))
                    .print(invocation, login(invocation.terminal(), common), isSafe);
            if (ThisHost.isContainer()) {
                invocation
                        .err()
                        .println(
                                "gokafka: these brokers listen on the container's loopback interface, so published ports cannot reach them."
                                        + " For external clients, run one broker with 'server', or three with compose.yaml");
            }
            cluster.awaitEnd();
        } finally {
            cluster.stop();
        }
        throw CliException.failed("all brokers have stopped");
    }

    /** With TLS on the Kafka port, or with {@code security=required}, the gRPC port rejects Kafka clients. */
    private static boolean isPlaintext(Terminal terminal, Settings common) {
        return common.get(SecurityKeys.MODE) == SecurityMode.OFF
                && !common.values().containsKey("kafka-security")
                && terminal.variable("GOKAFKA_KAFKA_SECURITY").isEmpty();
    }

    /**
     * The configuration file to pass to the brokers. It replaces their default only if that is the machine-wide file, which is meant for a
     * single broker.
     */
    private static @Nullable Path localClusterConfig() {
        Installation installation = Installation.current();
        Optional<Path> file = installation.configFileForTrials();
        return file.equals(installation.configFile()) ? null : file.orElse(null);
    }

    /**
     * The settings that all brokers share, unvalidated. They are read here because a broker rejects the address of a transport that it does
     * not have.
     */
    private Settings common(Terminal terminal) {
        return ConfigLoader.load(
                        Optional.ofNullable(config),
                        ServerOptions.brokerEnvironment(terminal),
                        NameValue.parse("--set", settings))
                .settings();
    }

    /** {@code secure init} writes the administrator's credentials next to the brokers' file. */
    private Optional<Path> login(Terminal terminal, Settings common) {
        return Optional.ofNullable(config)
                .map(file -> file.resolveSibling("client.properties"))
                .filter(Files::exists)
                .filter(_ -> common.get(SecurityKeys.MODE) == SecurityMode.REQUIRED
                        && terminal.variable(ConnectionOptions.CONFIG_VARIABLE).isEmpty());
    }

    List<Node> nodes(boolean servesKafka) {
        if (brokers < 1 || brokers > MAX_BROKERS) {
            throw CliException.usage("--brokers must be between 1 and " + MAX_BROKERS + ", not " + brokers);
        }
        int highest = 65_535 - brokers + 1;
        checkPort("--grpc-port", grpcPort, highest);
        checkPort("--kafka-port", kafkaPort, highest);
        checkPort("--raft-port", raftPort, highest);
        checkPort("--http-port", httpPort, highest);
        return IntStream.range(0, brokers)
                .mapToObj(i -> new Node(
                        "node" + (i + 1),
                        new HostPort("127.0.0.1", grpcPort + i),
                        servesKafka ? Optional.of(new HostPort("127.0.0.1", kafkaPort + i)) : Optional.empty(),
                        new HostPort("127.0.0.1", raftPort + i),
                        new HostPort("127.0.0.1", httpPort + i),
                        dataDir.resolve("node" + (i + 1))))
                .toList();
    }

    /** An explicit port must be free. Without one, the first free ports are used, so that a busy default does not prevent the start. */
    private List<Node> with(ApiPort api, @Nullable Integer port, List<Node> nodes, Settings common) {
        if (port == null) {
            // Clusters with different HTTP ports start searching at different ports, because they may start at the same
            // time.
            int wanted = api.defaultPort() + Math.floorMod(httpPort - HTTP_PORT, 1000);
            return common.values().containsKey(api.setting()) ? nodes : Ports.withFree(api, nodes, wanted);
        }
        if (port == 0) {
            return nodes;
        }
        checkPort(api.flag(), port, 65_535 - brokers + 1);
        return Ports.with(api, nodes, port);
    }

    private static void checkPort(String flag, int port, int highest) {
        if (port < 1 || port > highest) {
            throw CliException.usage(flag + " must be between 1 and " + highest + ", not " + port);
        }
    }

    private List<String> further(Terminal terminal, Settings common) throws IOException {
        NameValue.parse("--set", settings); // reports an error once rather than once per broker
        List<String> arguments = new ArrayList<>();
        if (config != null) {
            arguments.addAll(List.of("--config", config.toString()));
        }
        if (terminal.variable("GOKAFKA_DEBUG").isPresent()) {
            arguments.add("--debug");
        }
        if (!common.isSet(MonitoringKeys.CONSOLE) && common.get(SecurityKeys.MODE) == SecurityMode.OFF) {
            arguments.addAll(
                    List.of("--set", "console=loopback")); // the client ports on loopback already allow as much
        }
        if (!common.values().containsKey("object-store")
                && terminal.variable("GOKAFKA_OBJECT_STORE").isEmpty()
                && hasFileStore()) {
            arguments.addAll(List.of(
                    "--set",
                    "object-store="
                            + Files.createDirectories(dataDir.resolve("backups"))
                                    .toAbsolutePath()
                                    .normalize()
                                    .toUri()));
        }
        settings.forEach(setting -> arguments.addAll(List.of("--set", setting)));
        return arguments;
    }

    private static boolean hasFileStore() {
        return Installation.current()
                .home()
                .filter(home -> Files.isDirectory(home.resolve("plugins/objects-file")))
                .isPresent();
    }
}
