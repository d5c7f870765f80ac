package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.topic.Racks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[NAME]",
        summary = "reassign a partition, a topic or a broker's replicas, or cancel a move",
        examples = {
            "gokafka topics move orders --partition 0 --to node2,node3,node4",
            "gokafka topics move orders --all --to node4,node5,node6",
            "gokafka topics move --from node1 --dry-run"
        },
        details = """
                A partition stays available while [it moves](docs/operations/balancing.md#move-partitions). `--cancel`
                restores the previous replicas. Use `--all` or `--from` instead of `--partition` to move many at once.
                """)
public final class TopicsMoveCommand extends ClientCommand {
    @Parameter(names = "--partition", order = 1, placeholder = "N", description = "Partition number, from 0")
    private @Nullable Integer partition;

    @Parameter(
            names = "--to",
            order = 2,
            placeholder = "ID[,ID...]",
            description = "New replicas, preferred leader first; with --all or --from, the brokers to choose from")
    private @Nullable String to;

    @Parameter(names = "--cancel", order = 3, description = "Cancel the reassignment in progress")
    private boolean cancel;

    @Parameter(names = "--wait", order = 4, description = "Show progress until the reassignment finishes")
    private boolean waits;

    @Parameter(
            names = "--force",
            order = 5,
            description = "Reassign even if the replicas would span fewer racks than they could")
    private boolean force;

    @Parameter(
            names = "--all",
            order = 6,
            description = "Spread all of the topic's partitions across the brokers in --to")
    private boolean all;

    @Parameter(
            names = "--from",
            order = 7,
            placeholder = "ID",
            description = "Move replicas off this broker, for all topics unless NAME is specified")
    private @Nullable String from;

    @Parameter(
            names = "--dry-run",
            order = 8,
            description = "With --all or --from, show the plan without moving anything")
    private boolean dryRun;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        checkFlags();
        if (all || from != null) {
            moveMany(invocation);
        } else {
            moveOne(invocation);
        }
        return ExitCode.OK;
    }

    private void checkFlags() {
        long scopes = Stream.of(partition != null, all, from != null)
                .filter(given -> given)
                .count();
        if (scopes != 1) {
            throw CliException.usage(
                    scopes == 0
                            ? "specify what to move: --partition N, --all for the whole topic, or --from ID for a broker's replicas"
                            : "--partition, --all and --from are mutually exclusive");
        }
        if (to != null && cancel) {
            throw CliException.usage("--to and --cancel are mutually exclusive");
        }
        if (to == null && !cancel && from == null) {
            throw CliException.usage("either --to ID[,ID...] or --cancel is required");
        }
        if (dryRun && (cancel || partition != null)) {
            throw CliException.usage("--dry-run requires --all or --from, and cannot be used with --cancel");
        }
    }

    private void moveOne(Invocation invocation) throws InterruptedException {
        TopicPartition where = TopicOptions.partition(invocation, partition);
        List<BrokerId> replicas = to == null ? List.of() : BrokerIds.ids("--to", to);
        try (GokafkaClient client = connection.connect(invocation)) {
            if (cancel) {
                client.partitions().stopMoving(where);
            } else {
                checkRacks(new Racks(client.brokers().list()), replicas, "after moving this partition,");
                client.partitions().move(where, replicas);
                if (waits) {
                    MoveWait.untilEnded(client, invocation.terminal(), where::equals);
                    MoveWait.checkArrived(client, Map.of(where, replicas));
                }
            }
        }
        output.showLine(
                invocation.out(),
                cancel
                        ? "canceled the reassignment of " + where
                        : waits
                                ? "moved " + where + " to " + to
                                : "moving " + where + " to " + to + "; see 'gokafka topics moves'",
                () -> new MovedJson(where.topic(), where.partition(), replicas));
    }

    private void checkRacks(Racks racks, List<BrokerId> replicas, String when) {
        racks.problem(replicas).filter(_ -> !force).ifPresent(problem -> {
            throw CliException.failed(when + " " + problem + "; choose other brokers or add --force");
        });
    }

    private void moveMany(Invocation invocation) throws InterruptedException {
        Optional<String> topic = all
                ? Optional.of(TopicOptions.name(invocation))
                : Optional.ofNullable(invocation.plain().next()).map(TargetOptions::checkedTopic);
        invocation.plain().end();
        Optional<BrokerId> source = Optional.ofNullable(from).map(BrokerIds::named);
        List<BrokerId> targets = to == null ? List.of() : BrokerIds.ids("--to", to);
        try (GokafkaClient client = connection.connect(invocation)) {
            topic.ifPresent(client.topics()::describe); // a misspelled topic has no reassignments, but must not succeed
            Predicate<Reassignment> isSelected =
                    move -> topic.map(move.topic()::equals).orElse(true)
                            && source.map(move.removing()::contains).orElse(true);
            if (cancel) {
                cancelMany(invocation, client, moving(client, isSelected));
                return;
            }
            List<PlannedMove> moves = client.partitions().move(new MoveReplicas(topic, source, targets, true));
            Racks racks = new Racks(client.brokers().list());
            moves.forEach(move -> checkRacks(racks, move.to(), "after moving " + move.partition() + ","));
            if (!dryRun) {
                moves = client.partitions().move(new MoveReplicas(topic, source, targets, false));
            }
            Set<TopicPartition> awaited = new HashSet<>(MoveWait.targets(moves).keySet());
            if (waits && !dryRun) {
                awaited.addAll(moving(client, isSelected)); // an earlier run may have started them
                MoveWait.untilEnded(client, invocation.terminal(), awaited::contains);
                MoveWait.checkArrived(client, MoveWait.targets(moves));
            }
            show(invocation, moves, awaited.size());
        }
    }

    private static List<TopicPartition> moving(GokafkaClient client, Predicate<Reassignment> isSelected) {
        return client.partitions().moving().stream()
                .filter(isSelected)
                .map(move -> new TopicPartition(move.topic(), move.partition()))
                .toList();
    }

    private void cancelMany(Invocation invocation, GokafkaClient client, List<TopicPartition> moving) {
        List<TopicPartition> cancelled = new ArrayList<>();
        for (TopicPartition each : moving) {
            try {
                client.partitions().stopMoving(each);
                cancelled.add(each);
            } catch (RequestException e) {
                if (e.code() != ErrorCode.NO_REASSIGNMENT) { // otherwise the reassignment has just finished
                    throw e;
                }
            }
        }
        output.showLine(
                invocation.out(),
                "canceled the reassignment of " + Amounts.plural(cancelled.size(), "partition"),
                () -> Map.of("cancelled", cancelled));
    }

    private void show(Invocation invocation, List<PlannedMove> moves, int partitions) {
        String count = Amounts.plural(partitions, "partition");
        String text;
        if (partitions == 0) {
            text = "nothing to move";
        } else if (dryRun) {
            text = MoveViews.table(moves).render() + "would move " + count;
        } else {
            text = waits ? "moved " + count : "moving " + count + "; see 'gokafka topics moves'";
        }
        output.showLine(invocation.out(), text, () -> MoveViews.json(moves));
    }

    private record MovedJson(String topic, int partition, List<BrokerId> replicas) {}
}
