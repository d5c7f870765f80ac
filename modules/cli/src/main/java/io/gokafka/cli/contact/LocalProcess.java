package io.gokafka.cli.contact;

import io.gokafka.api.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A local process that runs a broker or {@code gokafka cluster}, judging by its arguments. Pure.
 *
 * @param parent the parent's process ID, or 0 if unknown
 * @param grpc the gRPC address in a broker's arguments
 * @param ports the addresses that the process or its brokers will listen on
 */
record LocalProcess(long pid, long parent, boolean isCluster, Optional<HostPort> grpc, List<HostPort> ports) {
    /**
     * A broker without an address in its arguments may have one in its file, so only a recently started one is expected on the default
     * ports.
     */
    private static final Duration MAX_STARTUP_AGE = Duration.ofSeconds(30);

    private static final Set<String> COMMANDS = Set.of("server", "join", "cluster");
    private static final String LOOPBACK = "127.0.0.1";
    private static final int GRPC_PORT = 9092;
    private static final int KAFKA_PORT = 29_092;
    private static final int HTTP_PORT = 8080;
    private static final int MAX_BROKERS = 9;

    /** Recognizes the launcher script, and the JVM that it execs: {@code java ... -m io.gokafka.cli/io.gokafka.cli.Main server}. */
    static Optional<LocalProcess> of(long pid, long parent, Duration age, List<String> arguments) {
        for (int i = 0; i + 1 < arguments.size(); i++) {
            String word = arguments.get(i);
            String command = arguments.get(i + 1);
            if ((word.endsWith("gokafka") || word.endsWith("io.gokafka.cli.Main")) && COMMANDS.contains(command)) {
                String flags = String.join(" ", arguments.subList(i + 1, arguments.size()));
                try {
                    return Optional.of(
                            command.equals("cluster") ? cluster(pid, parent, flags) : broker(pid, parent, age, flags));
                } catch (IllegalArgumentException _) {
                    return Optional.empty(); // that process is about to reject its flags
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a connection to this address would reach this process. */
    boolean serves(HostPort address) {
        return ports.stream()
                .filter(own -> own.port() == address.port())
                .anyMatch(own ->
                        own.isWildcard() ? isLoopback(address) : host(own).equals(host(address)));
    }

    /** Whether the host is a literal loopback address or name. Nothing is resolved. */
    static boolean isLoopback(HostPort address) {
        return host(address).startsWith("127.");
    }

    private static String host(HostPort address) {
        return address.host().matches("localhost|::1") ? LOOPBACK : address.host();
    }

    private static LocalProcess cluster(long pid, long parent, String flags) {
        List<HostPort> ports = new ArrayList<>();
        int brokers = Math.min(MAX_BROKERS, number(flags, "brokers", 3));
        for (int i = 0; i < brokers; i++) {
            ports.add(new HostPort(LOOPBACK, number(flags, "grpc[-_]port", GRPC_PORT) + i));
            ports.add(new HostPort(LOOPBACK, number(flags, "kafka[-_]port", KAFKA_PORT) + i));
            ports.add(new HostPort(LOOPBACK, number(flags, "http[-_]port", HTTP_PORT) + i));
        }
        return new LocalProcess(pid, parent, true, Optional.empty(), ports);
    }

    private static LocalProcess broker(long pid, long parent, Duration age, String flags) {
        Optional<HostPort> grpc = value(flags, "grpc[-_]addr").map(HostPort::parse);
        List<HostPort> ports = new ArrayList<>(grpc.stream().toList());
        value(flags, "kafka[-_]addr").map(HostPort::parse).ifPresent(ports::add);
        if (grpc.isEmpty() && age.compareTo(MAX_STARTUP_AGE) < 0) {
            ports.addAll(List.of(new HostPort(LOOPBACK, GRPC_PORT), new HostPort(LOOPBACK, KAFKA_PORT)));
        }
        return new LocalProcess(pid, parent, false, grpc, ports);
    }

    private static int number(String flags, String name, int usual) {
        return value(flags, name).map(Integer::parseInt).orElse(usual);
    }

    /** The value of a flag, or of {@code --set NAME=VALUE}. */
    private static Optional<String> value(String flags, String name) {
        return Pattern.compile("[ =]-{0,2}" + name + "[= ](\\S+)")
                .matcher(flags)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }
}
