package io.gokafka.launcher.local;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that a local cluster's ports are free, before any broker starts. */
public final class Ports {
    private static final int STEP = 100;
    private static final int MAX_STEPS = 50;

    private Ports() {}

    /**
     * Checks all ports.
     *
     * @throws LaunchException with the ports in use, and the flags for free ones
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

    /** Assigns an API's ports, starting at this one. */
    public static List<Node> with(ApiPort api, List<Node> nodes, int firstPort) {
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> nodes.get(i).with(api, firstPort + i))
                .toList();
    }

    /**
     * Assigns the first free ports to an API, searching from this one in steps of 100. If there are none, the brokers are returned
     * unchanged, because a cluster is still useful without them.
     */
    public static List<Node> withFree(ApiPort api, List<Node> nodes, int wanted) {
        List<HostPort> others =
                nodes.stream().flatMap(node -> addresses(node).stream()).toList();
        return IntStream.range(0, MAX_STEPS)
                .map(i -> wanted + i * STEP)
                .filter(port -> port + nodes.size() - 1 <= 65_535)
                .mapToObj(port -> with(api, nodes, port))
                .filter(candidates -> candidates.stream()
                        .flatMap(node -> node.address(api).stream())
                        .allMatch(address -> !others.contains(address) && isFree(address)))
                .findFirst()
                .orElse(nodes);
    }

    /** The flags for free ports, if there are any nearby. */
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
        first.apis().forEach((api, address) -> flags.add(api.flag() + " " + (address.port() + shift)));
        return flags.stream().collect(Collectors.joining(" "));
    }

    private static List<HostPort> addresses(Node node) {
        List<HostPort> addresses = new ArrayList<>(List.of(node.grpc(), node.raft(), node.http()));
        node.kafka().ifPresent(address -> addresses.add(1, address));
        addresses.addAll(node.apis().values());
        return addresses;
    }

    private static boolean isFree(HostPort address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true); // recently closed connections do not count as listeners
            socket.bind(address.toSocketAddress());
            return true;
        } catch (IOException e) {
            return false; // the port is in use
        }
    }
}
