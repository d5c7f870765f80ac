package io.gokafka.cli.command.security;

import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Prints prefixes with their limits. */
final class LimitViews {
    private LimitViews() {}

    static void show(List<DescribePrefixLimits.Prefix> prefixes, OutputOptions output, Invocation invocation) {
        output.show(
                invocation.out(),
                () -> table(prefixes),
                () -> prefixes.stream().map(LimitViews::json).toList());
        warn(prefixes, invocation);
    }

    /** Warns about topics that exceed a limit. */
    static void warn(List<DescribePrefixLimits.Prefix> prefixes, Invocation invocation) {
        invocation.out().flush();
        prefixes.stream()
                .flatMap(each -> each.violations().stream())
                .forEach(text -> invocation.err().println("warning: " + text));
    }

    static Table table(List<DescribePrefixLimits.Prefix> prefixes) {
        Table table = Table.of("PREFIX", "TOPICS", "PARTITIONS", "STORED", "MAX RETENTION", "MIN FACTOR", "NOTE");
        prefixes.forEach(each -> table.row(
                each.prefix() + "*",
                each.topics(),
                each.partitions() + limit(each, PrefixLimit.MAX_PARTITIONS, max -> " of " + max),
                Amounts.bytes(each.bytes())
                        + limit(
                                each,
                                PrefixLimit.MAX_BYTES,
                                max -> " of " + PrefixLimit.MAX_BYTES.text(max)
                                        + (max % 1024 == 0 && max > 0 ? "" : " B")),
                limit(each, PrefixLimit.MAX_RETENTION, PrefixLimit.MAX_RETENTION::text),
                limit(each, PrefixLimit.MIN_REPLICATION_FACTOR, Long::toString),
                note(each)));
        return table;
    }

    private static String limit(DescribePrefixLimits.Prefix prefix, PrefixLimit kind, LongFunction<String> text) {
        return prefix.limit(kind).stream().mapToObj(text).findFirst().orElse("");
    }

    private static String note(DescribePrefixLimits.Prefix prefix) {
        List<String> notes = new ArrayList<>();
        if (prefix.isFull()) {
            notes.add("full: rejecting new records");
        }
        if (prefix.unmeasuredPartitions() > 0) {
            notes.add(Amounts.plural(prefix.unmeasuredPartitions(), "partition") + " not measured");
        }
        return String.join("; ", notes);
    }

    record PrefixJson(
            String prefix,
            int topics,
            int partitions,
            long bytes,
            int unmeasuredPartitions,
            boolean full,
            List<String> violations,
            Map<String, Long> limits) {}

    static PrefixJson json(DescribePrefixLimits.Prefix prefix) {
        Map<String, Long> limits = new LinkedHashMap<>();
        new TreeMap<>(prefix.limits()).forEach((kind, value) -> limits.put(kind.key(), value));
        return new PrefixJson(
                prefix.prefix() + "*",
                prefix.topics(),
                prefix.partitions(),
                prefix.bytes(),
                prefix.unmeasuredPartitions(),
                prefix.isFull(),
                prefix.violations(),
                limits);
    }
}
