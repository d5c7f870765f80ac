package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

@Declaration(summary = "list the brokers in the cluster", examples = "gokafka brokers list", details = """
                Shows each broker's ID, Kafka node ID, whether it is alive or being removed, metadata quorum role,
                leader and replica counts, rack and addresses. `FEATURE LEVEL` is the cluster's [feature
                level](docs/operations/upgrading.md#the-feature-level), and `MAX LEVEL` is the highest that the broker
                supports. The command warns about ports that other machines can reach without TLS.
                """)
public final class BrokersListCommand extends ClientCommand {
    /** A hung broker must not hold up the list. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                OutageWarnings outages = new OutageWarnings(invocation, client)) {
            Metadata.Result cluster = client.brokers().cluster();
            FeatureLevels levels = new FeatureLevels(client.brokers().describeAll(TIMEOUT));
            output.show(invocation.out(), () -> table(cluster, levels), () -> json(cluster, levels));
            warnOfOpenPorts(invocation, levels.brokers());
            noteHold(invocation, levels);
            if (!levels.brokers().isEmpty()) { // empty if the user may not describe the cluster
                outages.noResponse(
                        "broker",
                        cluster.brokers().stream()
                                .filter(BrokerInfo::alive)
                                .map(BrokerInfo::id)
                                .filter(id -> levels.brokers().stream()
                                        .noneMatch(told -> told.info().id().equals(id))));
            }
        }
        return ExitCode.OK;
    }

    /** Uses standard error, so that scripts can still parse the table. */
    private static void warnOfOpenPorts(Invocation invocation, List<DescribeBroker.Result> brokers) {
        List<DescribeBroker.Result> open =
                brokers.stream().filter(broker -> !broker.openPorts().isEmpty()).toList();
        invocation.out().flush();
        open.forEach(broker -> invocation
                .err()
                .println(TerminalText.printable("warning: " + broker.info().id()
                        + " accepts connections from anyone, without TLS or authentication: "
                        + String.join(", ", broker.openPorts()))));
        if (!open.isEmpty()) {
            invocation
                    .err()
                    .println(
                            "To secure the cluster, run: gokafka secure init --hosts HOST,...  (see docs/operations/security.md)");
        }
    }

    private static void noteHold(Invocation invocation, FeatureLevels levels) {
        if (!levels.holders().isEmpty()) {
            invocation
                    .err()
                    .println("note: hold-feature-level is set on " + String.join(", ", levels.holders())
                            + ", so only 'gokafka brokers raise-level' can raise the feature level"
                            + (levels.holders().size() < levels.brokers().size()
                                    ? ". Set it on every upgraded broker, because the hold ends once no broker has it"
                                    : ""));
        }
    }

    private static Table table(Metadata.Result cluster, FeatureLevels levels) {
        List<String> headings =
                new ArrayList<>(List.of("ID", "NODE ID", "ALIVE", "LEAVING", "METADATA", "LEADERS", "REPLICAS"));
        if (levels.areKnown()) {
            headings.addAll(List.of("FEATURE LEVEL", "MAX LEVEL"));
        }
        if (hasRacks(cluster)) {
            headings.add("RACK");
        }
        headings.add("ADDRESSES");
        Table table = Table.of(headings.toArray(String[]::new));
        cluster.brokers().forEach(b -> table.row(cells(cluster, levels, b)));
        return table;
    }

    private static Object[] cells(Metadata.Result cluster, FeatureLevels levels, BrokerInfo broker) {
        List<Object> cells = new ArrayList<>(List.of(
                broker.id(),
                broker.number(),
                broker.alive() ? "yes" : "no",
                broker.leaving() ? "yes" : "no",
                role(cluster, broker),
                leads(cluster, broker),
                replicas(cluster, broker)));
        if (levels.areKnown()) {
            cells.add(levels.used());
            cells.add(levels.known(broker.id()).map(String::valueOf).orElse(""));
        }
        if (hasRacks(cluster)) {
            cells.add(broker.rack().orElse(""));
        }
        cells.add(BrokerViews.addresses(broker));
        return cells.toArray();
    }

    private record ClusterJson(String clusterId, int featureLevel, List<Object> brokers) {}

    private record DetailsJson(
            String metadata,
            long leads,
            long replicas,
            Optional<Integer> knownFeatureLevel,
            Optional<Boolean> holdsFeatureLevel,
            Optional<List<String>> openPorts) {}

    private static ClusterJson json(Metadata.Result cluster, FeatureLevels levels) {
        return new ClusterJson(
                cluster.clusterId(),
                levels.used(),
                cluster.brokers().stream()
                        .map(broker -> BrokerViews.json(broker, details(cluster, levels, broker)))
                        .toList());
    }

    private static DetailsJson details(Metadata.Result cluster, FeatureLevels levels, BrokerInfo broker) {
        return new DetailsJson(
                role(cluster, broker),
                leads(cluster, broker),
                replicas(cluster, broker),
                levels.known(broker.id()),
                levels.holders().contains(broker.id().value()) ? Optional.of(true) : Optional.empty(),
                levels.brokers().stream()
                        .filter(described -> described.info().id().equals(broker.id()))
                        .findFirst()
                        .flatMap(described -> Json.unlessEmpty(described.openPorts())));
    }

    private static String role(Metadata.Result cluster, BrokerInfo broker) {
        if (cluster.metadataLeader().filter(broker.id()::equals).isPresent()) {
            return "leader";
        }
        return cluster.metadataVoters().contains(broker.id()) ? "voter" : "observer";
    }

    private static long leads(Metadata.Result cluster, BrokerInfo broker) {
        return cluster.topics().stream()
                .flatMap(t -> t.partitions().stream())
                .filter(p -> p.leader().filter(broker.id()::equals).isPresent())
                .count();
    }

    private static long replicas(Metadata.Result cluster, BrokerInfo broker) {
        return cluster.topics().stream()
                .flatMap(t -> t.partitions().stream())
                .filter(p -> p.replicas().contains(broker.id()))
                .count();
    }

    private static boolean hasRacks(Metadata.Result cluster) {
        return cluster.brokers().stream().anyMatch(broker -> broker.rack().isPresent());
    }
}
