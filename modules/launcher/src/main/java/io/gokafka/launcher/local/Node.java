package io.gokafka.launcher.local;

import io.gokafka.api.HostPort;
import io.gokafka.broker.Broker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A broker of a cluster on this machine.
 *
 * @param id its name
 * @param grpc where clients connect
 * @param kafka where Kafka clients connect, if the brokers serve them
 * @param raft where other brokers connect
 * @param http where its health can be asked
 * @param dataDirectory where it keeps its data
 * @param registry where its schema registry answers, if anywhere
 */
public record Node(
        String id,
        HostPort grpc,
        Optional<HostPort> kafka,
        HostPort raft,
        HostPort http,
        Path dataDirectory,
        Optional<HostPort> registry) {
    /** A broker without a port for the schema registry. */
    public Node(String id, HostPort grpc, Optional<HostPort> kafka, HostPort raft, HostPort http, Path dataDirectory) {
        this(id, grpc, kafka, raft, http, dataDirectory, Optional.empty());
    }

    /** The same broker with the schema registry at this port of its HTTP host. */
    Node withRegistry(int port) {
        return new Node(id, grpc, kafka, raft, http, dataDirectory, Optional.of(new HostPort(http.host(), port)));
    }

    /** Whether it is a member already. */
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
