package io.gokafka.cli.command.server;

import io.gokafka.api.HostPort;
import io.gokafka.broker.datadir.ConsoleToken;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.launcher.local.ApiPort;
import io.gokafka.launcher.local.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What {@code gokafka cluster} prints once its brokers are ready.
 *
 * @param isPlaintext whether security is off, in which case the gRPC ports also serve Kafka clients
 */
record ClusterBanner(Path launcher, List<Node> nodes, List<Long> pids, String scheme, boolean isPlaintext) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** @param isSafe whether the settings give each record three replicas */
    void print(Invocation invocation, Optional<Path> login, boolean isSafe) {
        Optional<List<String>> absent = absentMembers(login, invocation);
        print(invocation.out(), isSafe && absent.isPresent(), absent.orElse(List.of()));
    }

    private void print(Output out, boolean isSafe, List<String> absent) {
        Table table = Table.of("BROKER", "GRPC", "KAFKA", "RAFT", "HEALTH", "PID", "DATA", "SCHEMA REGISTRY");
        IntStream.range(0, nodes.size())
                .forEach(i -> table.row(
                        nodes.get(i).id(),
                        nodes.get(i).grpc(),
                        nodes.get(i).kafka().map(HostPort::toString).orElse("-"),
                        nodes.get(i).raft(),
                        "http://" + nodes.get(i).http() + "/health/ready",
                        pids.get(i),
                        nodes.get(i).dataDirectory(),
                        nodes.get(i)
                                .address(ApiPort.REGISTRY)
                                .map(address -> scheme + address)
                                .orElse("-")));
        String gokafka = shown(launcher);
        String first = "localhost:" + nodes.getFirst().grpc().port();
        out.text("\nA cluster of " + nodes.size() + (nodes.size() == 1 ? " broker" : " brokers") + " is ready:\n\n"
                + table.render() + warning(absent, gokafka, first) + "\n" + kafkaBootstrap(first)
                + restApi()
                + consoles()
                + "\nTry it in another terminal:\n\n"
                + "  " + gokafka + " produce " + first + " greetings 0 \"first message\"\n"
                + "  " + gokafka + " consume " + first + " greetings 0\n"
                + "  " + gokafka + " brokers list --bootstrap-server " + first + "\n"
                + (isSafe && absent.isEmpty() ? trial(pids) : "")
                + (nodes.size() == 2
                        ? "\nWrites require both brokers to be up. With three (--brokers 3), any one can fail.\n"
                        : "")
                + "\nCtrl-C stops all brokers. Run the same command to restart them with their data.\n\n");
        out.flush();
    }

    /** On one line, as the example workers take them. */
    private String restApi() {
        String urls = nodes.stream()
                .flatMap(node -> node.address(ApiPort.REST).stream())
                .map(address -> scheme + address)
                .collect(Collectors.joining(" "));
        return urls.isEmpty() ? "" : "REST API:       " + urls + "\n";
    }

    /** Each broker has its own token, and the other links are needed if the first broker is down. */
    private String consoles() {
        return nodes.stream()
                .map(node -> scheme + node.http() + "/"
                        + (scheme.equals("http://") ? new ConsoleToken(node.dataDirectory()).query() : ""))
                .collect(Collectors.joining("\n                ", "Web console:    ", "\n"));
    }

    /** The address for a Kafka client; empty if the brokers do not serve Kafka clients. */
    private String kafkaBootstrap(String grpc) {
        return nodes.getFirst()
                .kafka()
                .map(kafka ->
                        isPlaintext ? grpc + " (both the GRPC and KAFKA ports accept Kafka clients)" : kafka.toString())
                .map(address -> "Kafka clients:  bootstrap.servers=" + address + "\n")
                .orElse("");
    }

    private static String warning(List<String> absent, String gokafka, String bootstrap) {
        if (absent.isEmpty()) {
            return "";
        }
        return "\nThe cluster also has " + (absent.size() == 1 ? "a member that is" : "members that are")
                + " not running: " + String.join(", ", absent)
                + ".\nStopping another broker can take partitions offline. Start or remove each missing broker:\n\n"
                + absent.stream()
                        .map(id -> "  " + gokafka + " brokers remove " + id + " --bootstrap-server " + bootstrap + "\n")
                        .collect(Collectors.joining());
    }

    /**
     * The members that are down and were not started by this command, such as those that joined during an earlier run. Empty if unknown.
     */
    private Optional<List<String>> absentMembers(Optional<Path> login, Invocation invocation) {
        ConnectionOptions connection = new ConnectionOptions();
        login.ifPresent(connection::properties);
        connection.bootstrap(nodes.getFirst().grpc().toString());
        try (GokafkaClient client = connection.connect(invocation, TIMEOUT)) {
            return Optional.of(client.brokers().list().stream()
                    .filter(member -> !member.alive())
                    .map(member -> member.id().value())
                    .filter(id -> nodes.stream().noneMatch(node -> node.id().equals(id)))
                    .toList());
        } catch (RuntimeException _) {
            return Optional.empty(); // the brokers are running anyway; this command may just lack their credentials
        }
    }

    /** Suggests killing a broker, which is safe because each record has three replicas and any two suffice. */
    private static String trial(List<Long> pids) {
        return "  kill -9 " + pids.getFirst()
                + "    # then rerun these commands: they fail over to the other brokers\n";
    }

    /** Uses a relative path if that is shorter, and quotes it if a shell would split it. */
    private static String shown(Path launcher) {
        String here = Path.of("")
                .toAbsolutePath()
                .relativize(launcher.toAbsolutePath())
                .toString();
        String shorter = here.length() < launcher.toString().length() ? here : launcher.toString();
        return shorter.matches("[A-Za-z0-9._/@+-]+") ? shorter : "'" + shorter + "'";
    }
}
