package io.gokafka.broker.config;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.common.topic.Racks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A broker's identity, its listeners and the cluster that it joins. */
public final class IdentityKeys {
    /** The placeholder for the broker's ID in {@link #DATA_DIR}. */
    static final String ID_PLACEHOLDER = "${id}";

    public static final ConfigKey<BrokerId> ID = new ConfigKey<>(
            "id",
            "node1",
            "1 to 64 characters from A-Z a-z 0-9 . _ -, starting with a letter or digit",
            "Name of this broker, unique within the cluster. It is recorded in the data directory, which cannot then be used under another name.",
            BrokerId::new);

    public static final ConfigKey<Path> DATA_DIR = ConfigKey.path(
            "data-dir",
            "./data/" + ID_PLACEHOLDER,
            "Directory for logs, votes and snapshots; " + ID_PLACEHOLDER
                    + " expands to the broker ID. A relative path is resolved against the working directory.");

    public static final ConfigKey<HostPort> RAFT_ADDR = ConfigKey.address(
            "raft-addr",
            "127.0.0.1:19092",
            "Listen address for replication traffic. Without security=required, anyone who can reach this port can write to the cluster.");

    public static final ConfigKey<HostPort> RAFT_ADVERTISED_ADDR = ConfigKey.address(
            "raft-advertised-addr",
            "",
            "Address that other brokers use to reach raft-addr. Defaults to raft-addr; required if that is a wildcard such as 0.0.0.0.");

    public static final ConfigKey<HostPort> HTTP_ADDR = ConfigKey.address(
            "http-addr",
            "127.0.0.1:8080",
            "HTTP listen address for the console, /metrics, /health/live, /health/ready and /cluster.");

    public static final ConfigKey<HostPort> HTTP_ADVERTISED_ADDR = ConfigKey.address(
            "http-advertised-addr",
            "",
            "Address that other hosts use to reach http-addr. Defaults to http-addr; required if that is a wildcard such as 0.0.0.0.");

    public static final ConfigKey<List<HostPort>> JOIN_ADDR = new ConfigKey<>(
            "join-addr",
            "",
            "comma-separated list of host:port",
            "gRPC or HTTP addresses of brokers in the cluster to join. A broker with an empty data directory joins through any of them. New brokers that all list each other and themselves bootstrap a cluster together. If unset, a new broker bootstraps its own cluster. Existing members do not need this setting to rejoin.",
            IdentityKeys::addresses);

    public static final ConfigKey<Duration> FOUNDING_WAIT = ConfigKey.duration(
            "founding-wait",
            "1500ms",
            Duration.ZERO,
            Duration.ofMinutes(10),
            "How long a broker with an empty data directory waits to be contacted by an existing cluster before bootstrapping a new one. Use 0ms only if no cluster can have used this broker's addresses, for example in tests. On Linux, the default wait is skipped if the broker replicates on loopback and no other broker can be running on the machine.");

    public static final ConfigKey<Map<BrokerId, HostPort>> RAFT_PEERS = new ConfigKey<>(
            "raft-peers",
            "",
            "comma-separated list of id@host:port",
            "Current Raft addresses of the other brokers, such as node2@10.0.0.2:19092, overriding the stored ones. Needed only for the first start after all brokers change address at once; remove it once the cluster is up.",
            IdentityKeys::peers);

    public static final ConfigKey<Optional<String>> RACK = new ConfigKey<>(
            "broker-rack",
            "",
            "1 to 128 characters",
            "Rack or zone of this broker, like Kafka's broker.rack. New replicas are spread across racks, and Kafka consumers that set client.rack fetch from their own rack.",
            IdentityKeys::rack);

    public static final ConfigKey<Boolean> HOLD_FEATURE_LEVEL = ConfigKey.flag(
            "hold-feature-level",
            false,
            "Prevents the cluster's feature level from being raised automatically after an upgrade, so that you can roll back. Setting it on one broker holds back the whole cluster. Raise the level with 'gokafka brokers raise-level'.");

    private IdentityKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(
                ID,
                DATA_DIR,
                RAFT_ADDR,
                RAFT_ADVERTISED_ADDR,
                HTTP_ADDR,
                HTTP_ADVERTISED_ADDR,
                JOIN_ADDR,
                FOUNDING_WAIT,
                RAFT_PEERS,
                RACK,
                HOLD_FEATURE_LEVEL);
    }

    private static List<HostPort> addresses(String text) {
        return items(text).map(HostPort::parse).toList();
    }

    private static Map<BrokerId, HostPort> peers(String text) {
        Map<BrokerId, HostPort> peers = new HashMap<>();
        items(text).forEach(item -> {
            int at = item.indexOf('@');
            if (at < 0) {
                throw new IllegalArgumentException(
                        "'" + item + "' is missing the broker ID: use id@host:port, such as node2@10.0.0.2:19092");
            }
            HostPort address = HostPort.parse(item.substring(at + 1));
            if (address.isWildcard() || address.port() == 0) {
                throw new IllegalArgumentException("'" + item + "' is not an address that brokers can connect to");
            }
            if (peers.put(new BrokerId(item.substring(0, at)), address) != null) {
                throw new IllegalArgumentException("broker '" + item.substring(0, at) + "' is listed twice");
            }
        });
        return Map.copyOf(peers);
    }

    private static Stream<String> items(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).filter(item -> !item.isEmpty());
    }

    private static Optional<String> rack(String text) {
        if (!text.isEmpty() && !Racks.isName(text)) {
            throw new IllegalArgumentException("it is too long or contains a control character");
        }
        return Optional.of(text).filter(name -> !name.isEmpty());
    }
}
