package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.PrefixLimit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The API calls for usage by user, and by topic prefix with limits. */
final class UsageCalls {
    private record User(
            String name,
            int connections,
            long bytesIn,
            long bytesOut,
            long throttledMs,
            long bytesInRate,
            long bytesOutRate,
            int throttledPercent) {}

    private record Prefix(
            String prefix,
            int topics,
            int partitions,
            OptionalLong maxPartitions,
            long bytes,
            OptionalLong maxBytes,
            OptionalLong maxRetentionMs,
            OptionalLong minReplicationFactor,
            boolean full,
            List<String> violations) {}

    private UsageCalls() {}

    static Object users(Call call) {
        DescribeUserUsage.Result usage = call.ask(new DescribeUserUsage());
        usage.missing()
                .forEach(each -> call.gaps()
                        .add("User statistics do not include broker " + each.broker() + ", which " + each.reason()
                                + "."));
        Comparator<User> order = call.order(Map.of(
                "in",
                User::bytesInRate,
                "out",
                User::bytesOutRate,
                "connections",
                User::connections,
                "throttled",
                User::throttledPercent));
        return call.page(usage.users().stream().map(UsageCalls::user).sorted(order), User::name);
    }

    static Object prefixes(Call call) {
        Page<DescribePrefixLimits.Prefix> page =
                call.page(call.ask(new DescribePrefixLimits()).prefixes().stream(), each -> each.prefix() + "*");
        String unmeasured = page.items().stream()
                .filter(each -> each.unmeasuredPartitions() > 0)
                .map(each -> each.prefix() + "*")
                .collect(Collectors.joining(", "));
        if (!unmeasured.isEmpty()) {
            call.gaps()
                    .add("The stored size of " + unmeasured
                            + " may be stale because no leader has reported the size of some partitions.");
        }
        return page.map(UsageCalls::prefix);
    }

    private static User user(DescribeUserUsage.User user) {
        return new User(
                user.name(),
                user.connections(),
                user.bytesIn(),
                user.bytesOut(),
                user.throttled().toMillis(),
                user.bytesInRate(),
                user.bytesOutRate(),
                user.throttledPercent());
    }

    private static Prefix prefix(DescribePrefixLimits.Prefix prefix) {
        return new Prefix(
                prefix.prefix() + "*",
                prefix.topics(),
                prefix.partitions(),
                prefix.limit(PrefixLimit.MAX_PARTITIONS),
                prefix.bytes(),
                prefix.limit(PrefixLimit.MAX_BYTES),
                prefix.limit(PrefixLimit.MAX_RETENTION),
                prefix.limit(PrefixLimit.MIN_REPLICATION_FACTOR),
                prefix.isFull(),
                prefix.violations());
    }
}
