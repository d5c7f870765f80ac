package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.manifest.LimitText;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "PREFIX",
        summary = "set limits on the topics under a name prefix",
        examples = {
            "gokafka limits set 'shop.*' --max-partitions 100 --max-bytes 50GiB",
            "gokafka limits set '*' --min-replication-factor 3",
            "gokafka limits set 'shop.*' --max-bytes none"
        },
        details =
                "Use `none` to remove a limit. Setting a [limit](docs/operations/prefix-limits.md) does not change existing topics or delete records.")
public final class LimitsSetCommand extends ClientCommand {
    @Parameter(
            names = "--max-partitions",
            order = 1,
            placeholder = "N",
            description = "Maximum total number of partitions")
    private @Nullable String partitions;

    @Parameter(
            names = "--max-bytes",
            order = 2,
            placeholder = "BYTES",
            description = "Maximum total size, such as 50GiB, counting each partition once")
    private @Nullable String bytes;

    @Parameter(
            names = "--max-retention",
            order = 3,
            placeholder = "TIME",
            description = "Maximum retention per topic, such as 30d")
    private @Nullable String retention;

    @Parameter(
            names = "--min-replication-factor",
            order = 4,
            placeholder = "N",
            description = "Minimum replication factor per topic")
    private @Nullable String factor;

    private final Map<PrefixLimit, Long> set = new EnumMap<>(PrefixLimit.class);
    private final List<PrefixLimit> remove = new ArrayList<>();

    @Override
    public ExitCode run(Invocation invocation) {
        String prefix = prefixOf(invocation);
        take(PrefixLimit.MAX_PARTITIONS, partitions);
        take(PrefixLimit.MAX_BYTES, bytes);
        take(PrefixLimit.MAX_RETENTION, retention);
        take(PrefixLimit.MIN_REPLICATION_FACTOR, factor);
        if (set.isEmpty() && remove.isEmpty()) {
            throw CliException.usage(
                    "specify a limit with --max-partitions, --max-bytes, --max-retention or --min-replication-factor");
        }
        try (GokafkaClient client = connection.connect(invocation)) {
            client.access().alterPrefixLimits(new AlterPrefixLimits(prefix, set, remove, false));
            List<DescribePrefixLimits.Prefix> changed = client.access().prefixLimits().stream()
                    .filter(each -> each.prefix().equals(prefix))
                    .toList();
            LimitViews.show(changed, output, invocation);
            LimitText.warnings(set).forEach(hint -> invocation.err().println("warning: " + hint));
            changed.stream()
                    .filter(each -> each.bytes() >= set.getOrDefault(PrefixLimit.MAX_BYTES, Long.MAX_VALUE))
                    .forEach(
                            each -> invocation
                                    .err()
                                    .println(
                                            "warning: prefix '" + prefix + "*' stores " + Amounts.bytes(each.bytes())
                                                    + ", so its topics will reject new records; raise --max-bytes to let producers write again"));
        }
        return ExitCode.OK;
    }

    static String prefixOf(Invocation invocation) {
        try {
            return LimitText.prefix(invocation.plain().last("PREFIX"));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(String.valueOf(e.getMessage()));
        }
    }

    private void take(PrefixLimit kind, @Nullable String text) {
        try {
            if ("none".equals(text)) {
                remove.add(kind);
            } else if (text != null) {
                set.put(kind, LimitText.value(kind, text));
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CliException.usage("--" + kind.key() + ": " + e.getMessage());
        }
    }
}
