package io.gokafka.broker.config;

import io.gokafka.api.HostPort;
import io.gokafka.broker.config.KafkaListeners.Listener;
import io.gokafka.broker.config.KafkaSettings.Setting;
import io.gokafka.broker.text.Printable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The controllers of a Kafka configuration with several nodes. Each of these nodes becomes a broker that lists the same addresses in {@code
 * join-addr}, so they bootstrap one cluster together or not at all.
 *
 * @param source the setting that lists the controllers
 * @param own where the others reach this node's controller listener
 */
record KafkaQuorum(Setting source, List<HostPort> controllers, HostPort own) {

    private static final String COMBINED =
            " gokafka has no dedicated controllers: set KAFKA_PROCESS_ROLES=broker,controller on every node, and list them all in KAFKA_CONTROLLER_QUORUM_VOTERS";

    /**
     * Reads the quorum; empty for a single node.
     *
     * @throws io.gokafka.api.config.ConfigException if the node depends on others in a way that gokafka cannot follow
     */
    static Optional<KafkaQuorum> of(KafkaSettings kafka, KafkaListeners listeners, Predicate<String> isOwnName) {
        checkRoles(kafka);
        Optional<Setting> voters = kafka.get("controller.quorum.voters");
        if (voters.isPresent()) {
            return ofVoters(kafka, voters.get());
        }
        Optional<Setting> bootstrap = kafka.get("controller.quorum.bootstrap.servers");
        if (bootstrap.isPresent()) {
            return ofBootstrapServers(kafka, bootstrap.get(), listeners, isOwnName);
        }
        // With a misspelled list of voters, each node would otherwise become a cluster of its own.
        kafka.get("process.roles").ifPresent(roles -> {
            throw roles.rejected("is set, but no controllers are listed: set KAFKA_CONTROLLER_QUORUM_VOTERS");
        });
        return Optional.empty();
    }

    private static void checkRoles(KafkaSettings kafka) {
        kafka.get("zookeeper.connect").ifPresent(setting -> {
            throw setting.rejected(
                    "is set, but gokafka does not use ZooKeeper. Remove it, and for a multi-node cluster list the nodes in KAFKA_CONTROLLER_QUORUM_VOTERS");
        });
        kafka.get("process.roles").ifPresent(roles -> {
            if (!kafka.items("process.roles").containsAll(List.of("broker", "controller"))) {
                throw roles.rejected("is '" + Printable.text(roles.value()) + "'." + COMBINED);
            }
        });
    }

    private static Optional<KafkaQuorum> ofVoters(KafkaSettings kafka, Setting source) {
        Map<String, HostPort> voters = new LinkedHashMap<>();
        for (String item : kafka.items(source.name())) {
            String[] parts = item.split("@", 2);
            if (parts.length < 2 || voters.put(parts[0], KafkaListeners.address(parts[1], source)) != null) {
                throw source.rejected("has the invalid entry '" + Printable.text(item)
                        + "': use ID@HOST:PORT, and list each ID only once");
            }
        }
        Setting id =
                nodeId(kafka).orElseThrow(() -> source.rejected("is set, but this node has no ID: set KAFKA_NODE_ID"));
        HostPort own = voters.get(id.value());
        if (own == null) {
            throw source.rejected("does not list this node (" + id.source() + ")." + COMBINED);
        }
        return voters.size() == 1
                ? Optional.empty()
                : Optional.of(new KafkaQuorum(source, List.copyOf(voters.values()), own));
    }

    /**
     * This list has no IDs. Nodes may not join a sole controller, because that one would start a second cluster if it lost its disk while
     * they were down.
     */
    private static Optional<KafkaQuorum> ofBootstrapServers(
            KafkaSettings kafka, Setting source, KafkaListeners listeners, Predicate<String> isOwnName) {
        List<HostPort> servers = kafka.items(source.name()).stream()
                .map(item -> KafkaListeners.address(item, source))
                .toList();
        int port = controller(listeners, source).address().port();
        if (servers.size() > 1) {
            HostPort own =
                    new HostPort(listeners.forClients().getFirst().advertised().host(), port);
            return Optional.of(new KafkaQuorum(source, servers, own));
        }
        if (servers.stream().noneMatch(server -> server.port() == port && isOwnName.test(server.host()))) {
            throw source.rejected("does not list this node: list all nodes there or in KAFKA_CONTROLLER_QUORUM_VOTERS");
        }
        return Optional.empty();
    }

    static Optional<Setting> nodeId(KafkaSettings kafka) {
        return kafka.get("node.id").or(() -> kafka.get("broker.id"));
    }

    static Listener controller(KafkaListeners listeners, Setting source) {
        return listeners
                .forControllers()
                .orElseThrow(
                        () -> source.rejected(
                                "lists controllers, but this node has no controller listener: add one to KAFKA_LISTENERS and KAFKA_CONTROLLER_LISTENER_NAMES"));
    }
}
