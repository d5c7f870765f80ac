package io.gokafka.launcher.local;

import io.gokafka.api.HostPort;
import io.gokafka.broker.Broker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A broker in a local cluster.
 *
 * @param id its name
 * @param grpc its gRPC address
 * @param kafka its Kafka address, if the brokers serve that protocol
 * @param raft its replication address
 * @param http its HTTP address, for health checks
 * @param dataDirectory its data directory
 * @param apis the addresses of its optional ports
 */
public record Node(
        String id,
        HostPort grpc,
        Optional<HostPort> kafka,
        HostPort raft,
        HostPort http,
        Path dataDirectory,
        Map<ApiPort, HostPort> apis) {
    /** A broker without optional ports. */
    public Node(String id, HostPort grpc, Optional<HostPort> kafka, HostPort raft, HostPort http, Path dataDirectory) {
        this(id, grpc, kafka, raft, http, dataDirectory, Map.of());
    }

    /** The address of an optional port, if it has that port. */
    public Optional<HostPort> address(ApiPort api) {
        return Optional.ofNullable(apis.get(api));
    }

    /** Returns a copy with an API on this port of its HTTP host. */
    Node with(ApiPort api, int port) {
        Map<ApiPort, HostPort> more = new TreeMap<>(apis);
        more.put(api, new HostPort(http.host(), port));
        return new Node(id, grpc, kafka, raft, http, dataDirectory, Collections.unmodifiableMap(more));
    }

    /** Whether it is already a member of a cluster. */
    boolean isMember() {
        return Broker.isMember(dataDirectory);
    }

    /** The arguments that start it. */
    List<String> arguments(List<String> further) {
        List<String> arguments = new ArrayList<>(List.of(
                "server",
                "--id",
                id,
                "--grpc-addr",
                grpc.toString(),
                "--raft-addr",
                raft.toString(),
                "--http-addr",
                http.toString(),
                "--data-dir",
                dataDirectory.toString()));
        kafka.ifPresent(address -> arguments.addAll(List.of("--kafka-addr", address.toString())));
        apis.forEach((api, address) -> arguments.addAll(List.of("--set", api.setting() + "=" + address)));
        arguments.addAll(further);
        return arguments;
    }
}
