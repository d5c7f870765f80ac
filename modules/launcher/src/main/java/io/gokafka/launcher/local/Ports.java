package io.gokafka.launcher.local;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Looks whether the ports of a cluster on this machine are free, before any broker is started. */
public final class Ports {
    private static final int STEP = 100;
    private static final int MAX_STEPS = 50;

    private Ports() {}

    /**
     * Returns when all are free.
     *
     * @throws LaunchException that names those in use, and the flags for free ones
     */
    public static void check(List<Node> nodes) {
        List<String> used = nodes.stream()
                .flatMap(node -> addresses(node).stream()
                        .filter(address -> !isFree(address))
                        .map(address -> address + " (" + node.id() + ")"))
                .toList();
        if (!used.isEmpty()) {
            throw new LaunchException("address already in use: " + String.join(", ", used)
                    + ". Stop the other 'gokafka cluster' or program, or use different ports"
                    + free(nodes)
                            .map(flags -> ": gokafka cluster " + flags)
                            .findFirst()
                            .orElse(""));
        }
    }

    /** The brokers with ports for the schema registry, from this port on. */
    public static List<Node> withRegistry(List<Node> nodes, int firstPort) {
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> nodes.get(i).withRegistry(firstPort + i))
                .toList();
    }

    /**
     * The brokers with the first ports for the schema registry that are free, from this port on in steps of 100. Without such ports, the
     * brokers as they are: a cluster is of use without the registry's port.
     */
    public static List<Node> withFreeRegistry(List<Node> nodes, int wanted) {
        List<HostPort> others =
                nodes.stream().flatMap(node -> addresses(node).stream()).toList();
        return IntStream.range(0, MAX_STEPS)
                .map(i -> wanted + i * STEP)
                .filter(port -> port + nodes.size() - 1 <= 65_535)
                .mapToObj(port -> withRegistry(nodes, port))
                .filter(candidates -> candidates.stream()
                        .flatMap(node -> node.registry().stream())
                        .allMatch(address -> !others.contains(address) && isFree(address)))
                .findFirst()
                .orElse(nodes);
    }

    /** Flags of ports that are free, if such are found nearby. */
    private static Stream<String> free(List<Node> nodes) {
        return IntStream.rangeClosed(1, MAX_STEPS)
                .map(i -> i * STEP)
                .filter(shift -> nodes.stream()
                        .flatMap(node -> addresses(node).stream())
                        .allMatch(address -> address.port() + shift <= 65_535
                                && isFree(new HostPort(address.host(), address.port() + shift))))
                .limit(1)
                .mapToObj(shift -> flags(nodes.getFirst(), shift));
    }

    private static String flags(Node first, int shift) {
        List<String> flags = new ArrayList<>();
        flags.add("--grpc-port " + (first.grpc().port() + shift));
        first.kafka().ifPresent(address -> flags.add("--kafka-port " + (address.port() + shift)));
        flags.add("--raft-port " + (first.raft().port() + shift));
        flags.add("--http-port " + (first.http().port() + shift));
        first.registry().ifPresent(address -> flags.add("--registry-port " + (address.port() + shift)));
        return flags.stream().collect(Collectors.joining(" "));
    }

    private static List<HostPort> addresses(Node node) {
        List<HostPort> addresses = new ArrayList<>(List.of(node.grpc(), node.raft(), node.http()));
        node.kafka().ifPresent(address -> addresses.add(1, address));
        node.registry().ifPresent(addresses::add);
        return addresses;
    }

    private static boolean isFree(HostPort address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true); // connections that have just ended are no listeners
            socket.bind(address.toSocketAddress());
            return true;
        } catch (IOException e) {
            return false; // that is the answer
        }
    }
}
