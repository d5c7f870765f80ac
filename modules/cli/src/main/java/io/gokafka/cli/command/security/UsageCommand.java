package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.DescribeUserUsage.User;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.Comparator;
import java.util.List;

@Declaration(
        summary = "show resource usage by user and topic prefix",
        examples = {"gokafka usage", "gokafka usage --sort throttled"},
        details = """
                The first table shows [each user's traffic, connections and throttle
                time](docs/operations/monitoring.md#who-uses-what), and the second compares each prefix with [its
                limits](docs/operations/prefix-limits.md). Without permission to describe the cluster, you see only your
                own usage. A warning lists any broker whose statistics are missing.
                """)
public final class UsageCommand extends ClientCommand {
    enum Order {
        TRAFFIC,
        CONNECTIONS,
        THROTTLED,
        NAME
    }

    @Parameter(
            names = "--sort",
            order = 1,
            placeholder = "traffic|connections|throttled|name",
            description = "Sort order for users, highest value first (default traffic)")
    private Order order = Order.TRAFFIC;

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            DescribeUserUsage.Result usage = client.access().usage();
            List<User> users = usage.users().stream().sorted(comparator()).toList();
            List<DescribePrefixLimits.Prefix> prefixes = client.access().prefixLimits();
            output.show(invocation.out(), () -> table(users), () -> json(usage, users, prefixes));
            if (!output.isJson() && !prefixes.isEmpty()) {
                invocation.out().text("\n" + LimitViews.table(prefixes).render());
            }
            invocation.out().flush();
            if (usage.onlyOwn()) {
                invocation
                        .err()
                        .println(
                                "note: other users are hidden because you do not have permission to describe the cluster");
            }
            usage.missing()
                    .forEach(each -> invocation.warnIncomplete(
                            "user statistics do not include broker " + each.broker() + ", which " + each.reason()));
            LimitViews.warn(prefixes, invocation);
        }
        return ExitCode.OK;
    }

    private Comparator<User> comparator() {
        return switch (order) {
            case TRAFFIC ->
                Comparator.<User>comparingLong(user -> user.bytesInRate() + user.bytesOutRate())
                        .thenComparingLong(user -> user.bytesIn() + user.bytesOut())
                        .reversed();
            case CONNECTIONS -> Comparator.comparingInt(User::connections).reversed();
            case THROTTLED ->
                Comparator.comparingInt(User::throttledPercent)
                        .thenComparing(User::throttled)
                        .reversed();
            case NAME -> Comparator.comparing(User::name);
        };
    }

    private static Table table(List<User> users) {
        Table table = Table.of(
                "USER", "CONNECTIONS", "IN/S", "OUT/S", "THROTTLED", "TOTAL IN", "TOTAL OUT", "TOTAL THROTTLED");
        users.forEach(user -> table.row(
                user.name(),
                Amounts.count(user.connections()),
                Amounts.bytes(user.bytesInRate()),
                Amounts.bytes(user.bytesOutRate()),
                user.throttledPercent() + "%",
                Amounts.bytes(user.bytesIn()),
                Amounts.bytes(user.bytesOut()),
                Amounts.span(user.throttled())));
        return table;
    }

    private record UsageJson(
            List<UserJson> users, boolean onlyOwn, List<MissingJson> missing, List<LimitViews.PrefixJson> prefixes) {}

    private record UserJson(
            String name,
            int connections,
            long bytesIn,
            long bytesOut,
            long throttledMs,
            long bytesInRate,
            long bytesOutRate,
            int throttledPercent) {}

    private record MissingJson(BrokerId broker, String reason) {}

    private static UsageJson json(
            DescribeUserUsage.Result usage, List<User> users, List<DescribePrefixLimits.Prefix> prefixes) {
        return new UsageJson(
                users.stream().map(UsageCommand::json).toList(),
                usage.onlyOwn(),
                usage.missing().stream()
                        .map(each -> new MissingJson(each.broker(), each.reason()))
                        .toList(),
                prefixes.stream().map(LimitViews::json).toList());
    }

    private static UserJson json(User user) {
        return new UserJson(
                user.name(),
                user.connections(),
                user.bytesIn(),
                user.bytesOut(),
                user.throttled().toMillis(),
                user.bytesInRate(),
                user.bytesOutRate(),
                user.throttledPercent());
    }
}
