package io.gokafka.cli.command.brokers;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.Balance;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "show, preview, start or pause rebalancing and repair; pin partitions",
        examples = {
            "gokafka brokers balance --dry-run",
            "gokafka brokers balance --start --wait",
            "gokafka brokers balance --unpin orders"
        },
        details = """
                Without flags, shows the progress of [rebalancing and repair](docs/operations/balancing.md), including
                the bytes and time remaining. Both run automatically in a new cluster, but an upgraded cluster waits
                for `--start`. Partitions that you place manually are pinned, and the balancer leaves them alone until
                you `--unpin` them.

                `--dry-run` plans from the cluster's current state and lists up to 1,000 partitions. After rebalancing
                finishes, `--wait` waits up to 15 s more for the preferred leaders to take over.
                """)
public final class BrokersBalanceCommand extends ClientCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration LEADER_CHANGE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration REPORT = Duration.ofSeconds(5);

    @Parameter(names = "--dry-run", order = 1, description = "Show the plan and its size without moving anything")
    private boolean dryRun;

    @Parameter(names = "--start", order = 2, description = "Start rebalancing and repair after an upgrade or a pause")
    private boolean start;

    @Parameter(names = "--pause", order = 3, description = "Pause rebalancing and repair; running reassignments finish")
    private boolean pause;

    @Parameter(names = "--pin", order = 4, placeholder = "TOPIC", description = "Exclude this topic from rebalancing")
    private @Nullable String pin;

    @Parameter(
            names = "--unpin",
            order = 5,
            placeholder = "TOPIC",
            description = "Let the balancer move this topic again")
    private @Nullable String unpin;

    @Parameter(names = "--partition", order = 6, placeholder = "N", description = "Pin or unpin only this partition")
    private @Nullable Integer partition;

    @Parameter(names = "--wait", order = 7, description = "Show progress until rebalancing finishes")
    private boolean waits;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        invocation.plain().end();
        checkFlags();
        try (GokafkaClient client = connection.connect(invocation)) {
            Balance balance = client.balance();
            change(balance);
            DescribeBalance.Result state =
                    dryRun ? balance.dryRun() : waits ? awaitIdle(balance, invocation) : balance.describe();
            if (waits) {
                awaitLeaders(client);
            }
            output.showLine(
                    invocation.out(),
                    dryRun ? BalanceViews.plan(state) : BalanceViews.text(state),
                    () -> BalanceViews.json(state));
        }
        return ExitCode.OK;
    }

    private void checkFlags() {
        if (Stream.of(dryRun, start, pause, pin != null, unpin != null)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw CliException.usage("--dry-run, --start, --pause, --pin and --unpin are mutually exclusive");
        }
        if (partition != null && pin == null && unpin == null) {
            throw CliException.usage("--partition requires --pin TOPIC or --unpin TOPIC");
        }
        if (waits && (dryRun || pause)) {
            throw CliException.usage("--wait cannot be used with --dry-run or --pause, which start no reassignments");
        }
    }

    private void change(Balance balance) {
        List<Integer> partitions = partition == null ? List.of() : List.of(partition);
        if (start) {
            balance.start();
        } else if (pause) {
            balance.pause();
        } else if (pin != null) {
            balance.pin(pin, partitions);
        } else if (unpin != null) {
            balance.unpin(unpin, partitions);
        }
    }

    /** Leadership moves to the preferred leaders a few seconds later, unless the brokers' settings disable that. */
    private static void awaitLeaders(GokafkaClient client) throws InterruptedException {
        Deadline deadline = Deadline.in(LEADER_CHANGE_TIMEOUT);
        while (!deadline.passed()
                && client.brokers().cluster().topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(BrokersBalanceCommand::awaitsPreferredLeader)) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static boolean awaitsPreferredLeader(Metadata.Partition partition) {
        return partition.replicas().stream()
                .limit(1)
                .anyMatch(preferred -> partition.available().contains(preferred)
                        && !partition.leader().equals(Optional.of(preferred)));
    }

    /** Fails if rebalancing cannot finish without an operator. */
    private static DescribeBalance.Result awaitIdle(Balance balance, Invocation invocation)
            throws InterruptedException {
        for (long looks = 0; ; looks++) {
            DescribeBalance.Result state = balance.describe();
            if (state.isAtRest()) {
                return state;
            }
            if (state.mode() != DescribeBalance.Mode.ON) {
                throw CliException.failed("the balancer is not running (" + state.activity() + "); add --start");
            }
            if (!state.drained().isEmpty()) {
                throw CliException.failed(
                        "rebalancing is on hold while a broker is drained; run 'gokafka brokers drain "
                                + state.drained().getFirst() + " --cancel'");
            }
            if (looks % REPORT.dividedBy(POLL_INTERVAL) == 0) {
                invocation.err().println(BalanceViews.summary(state));
                state.attention().forEach(invocation.err()::println);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
