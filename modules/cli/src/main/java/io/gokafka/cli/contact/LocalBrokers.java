package io.gokafka.cli.contact;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the brokers and clusters running on this machine. It comes from the process table, because a file would outlive a killed
 * cluster.
 */
record LocalBrokers(List<LocalProcess> processes) {
    static final LocalBrokers NONE = new LocalBrokers(List.of());

    /** Scans the processes that this user can see, except those in containers, which have their own loopback interface. */
    static LocalBrokers scan() {
        Optional<Path> ownNetwork = network("self");
        return new LocalBrokers(ProcessHandle.allProcesses()
                .flatMap(handle -> describe(handle).stream())
                .filter(process -> network(Long.toString(process.pid())).equals(ownNetwork))
                .toList());
    }

    /** A process that is expected to listen on one of the addresses. */
    Optional<LocalProcess> responsibleFor(List<HostPort> addresses) {
        return processes.stream()
                .filter(process -> addresses.stream().anyMatch(process::serves))
                .findFirst();
    }

    /** The gRPC addresses of the running brokers in the same {@code gokafka cluster} as one of the addresses. */
    List<HostPort> sameCluster(List<HostPort> addresses) {
        return processes.stream()
                .filter(cluster -> cluster.isCluster() && addresses.stream().anyMatch(cluster::serves))
                .flatMap(cluster -> processes.stream().filter(child -> child.parent() == cluster.pid()))
                .filter(child -> addresses.stream().noneMatch(child::serves))
                .flatMap(child -> child.grpc().stream())
                .toList();
    }

    /** The gRPC addresses of all brokers that have one in their arguments. */
    List<HostPort> addresses() {
        return processes.stream()
                .flatMap(process -> process.grpc().stream())
                .filter(address -> address.port() != 0)
                .map(address -> address.isWildcard() ? new HostPort("localhost", address.port()) : address)
                .distinct()
                .sorted(Comparator.comparingInt(HostPort::port))
                .toList();
    }

    private static Optional<LocalProcess> describe(ProcessHandle handle) {
        ProcessHandle.Info info = handle.info();
        Duration age = Duration.between(info.startInstant().orElse(Instant.EPOCH), Instant.now());
        long parent = handle.parent().map(ProcessHandle::pid).orElse(0L);
        return info.arguments().flatMap(arguments -> LocalProcess.of(handle.pid(), parent, age, List.of(arguments)));
    }

    /** A process's network namespace. Empty for another user's process, and on systems other than Linux. */
    private static Optional<Path> network(String pid) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc", pid, "ns", "net")));
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.empty();
        }
    }
}
