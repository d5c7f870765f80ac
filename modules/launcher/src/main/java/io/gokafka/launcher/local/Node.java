package io.gokafka.launcher.local;

import io.gokafka.api.HostPort;
import io.gokafka.broker.Broker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A broker in a local cluster.
 *
 * @param id its name
 * @param grpc its gRPC address
 * @param kafka its Kafka address, if the brokers serve that protocol
 * @param raft its replication address
 * @param http its HTTP address, for health checks
 * @param dataDirectory its data directory
 * @param registry its schema registry address, if it has one
 */
public record Node(
        String id,
        HostPort grpc,
        Optional<HostPort> kafka,
        HostPort raft,
        HostPort http,
        Path dataDirectory,
        Optional<HostPort> registry) {
    /** A broker without a schema registry port. */
    public Node(String id, HostPort grpc, Optional<HostPort> kafka, HostPort raft, HostPort http, Path dataDirectory) {
        this(id, grpc, kafka, raft, http, dataDirectory, Optional.empty());
    }

    /** Returns a copy with the schema registry on this port of its HTTP host. */
    Node withRegistry(int port) {
        return new Node(id, grpc, kafka, raft, http, dataDirectory, Optional.of(new HostPort(http.host(), port)));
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
        registry.ifPresent(address -> arguments.addAll(List.of("--set", "registry-addr=" + address)));
        arguments.addAll(further);
        return arguments;
    }
}
