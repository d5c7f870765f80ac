package io.gokafka.cli.command.server;

import com.beust.jcommander.Parameter;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.config.LoadedConfig;
import io.gokafka.cli.command.shared.Confirmation;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.NameValue;
import io.gokafka.cli.context.Contexts;
import io.gokafka.cli.io.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A broker's settings. Common ones have their own flag, and {@code --set} sets any of them. The broker validates the values. */
public final class ServerOptions {
    @Parameter(names = "--id", order = 1, placeholder = "NAME", description = "Broker name, unique within the cluster")
    private @Nullable String id;

    @Parameter(
            names = "--grpc-addr",
            order = 2,
            placeholder = "HOST:PORT",
            description = "Listen address for the CLI and gRPC clients")
    private @Nullable String grpcAddr;

    @Parameter(
            names = "--kafka-addr",
            order = 3,
            placeholder = "HOST:PORT",
            description = "Listen address for Kafka clients")
    private @Nullable String kafkaAddr;

    @Parameter(
            names = "--raft-addr",
            order = 4,
            placeholder = "HOST:PORT",
            description = "Listen address for other brokers")
    private @Nullable String raftAddr;

    @Parameter(
            names = "--http-addr",
            order = 5,
            placeholder = "HOST:PORT",
            description = "Listen address for the console, /metrics, /health/live, /health/ready and /cluster")
    private @Nullable String httpAddr;

    @Parameter(
            names = "--data-dir",
            order = 6,
            placeholder = "DIR",
            description = "Directory for logs, votes and snapshots")
    private @Nullable String dataDir;

    @Parameter(
            names = "--join-addr",
            order = 7,
            placeholder = "HOST:PORT[,...]",
            description = "gRPC or HTTP addresses of brokers to join or bootstrap a cluster with; may be repeated")
    private List<String> joinAddrs = new ArrayList<>();

    @Parameter(
            names = "--config",
            order = 8,
            placeholder = "FILE",
            description = "Configuration file (default: $GOKAFKA_CONFIG, /etc/gokafka/gokafka.properties,"
                    + " or the installation's conf/gokafka.properties)")
    private @Nullable Path config;

    @Parameter(
            names = "--set",
            order = 9,
            placeholder = "KEY=VALUE",
            description = "Any other setting; overrides the file and the environment; may be repeated")
    private List<String> settings = new ArrayList<>();

    /** Adds a member whose cluster to join. */
    public void join(String address) {
        joinAddrs.add(0, address);
    }

    /** Merges all sources. A flag overrides {@code --set}. */
    public LoadedConfig load(Terminal terminal) {
        return ConfigLoader.load(Optional.ofNullable(config), brokerEnvironment(terminal), overrides());
    }

    /** The configuration file's name, for messages. */
    String source() {
        return Optional.ofNullable(config)
                .or(Installation.current()::configFile)
                .map(file -> file.toAbsolutePath().normalize().toString())
                .orElse("no file");
    }

    Map<String, String> overrides() {
        Map<String, String> overrides = new LinkedHashMap<>(NameValue.parse("--set", settings));
        put(overrides, "id", id);
        put(overrides, "grpc-addr", grpcAddr);
        put(overrides, "kafka-addr", kafkaAddr);
        put(overrides, "raft-addr", raftAddr);
        put(overrides, "http-addr", httpAddr);
        put(overrides, "data-dir", dataDir);
        put(overrides, "join-addr", joinAddrs.isEmpty() ? null : String.join(",", joinAddrs));
        return overrides;
    }

    /** The environment without the CLI's own variables, because a broker rejects unknown ones. */
    public static Map<String, String> brokerEnvironment(Terminal terminal) {
        Map<String, String> environment = new HashMap<>(terminal.environment());
        environment.remove(ConnectionOptions.VARIABLE);
        environment.remove(ConnectionOptions.CONFIG_VARIABLE);
        environment.remove(Contexts.VARIABLE);
        environment.remove(Confirmation.VARIABLE);
        environment.remove("GOKAFKA_DEBUG");
        environment.remove(Installation.CONFIG_VARIABLE);
        return environment;
    }

    private static void put(Map<String, String> overrides, String key, @Nullable String value) {
        if (value != null) {
            overrides.put(key, value);
        }
    }
}
