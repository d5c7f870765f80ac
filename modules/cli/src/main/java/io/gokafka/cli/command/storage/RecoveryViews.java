package io.gokafka.cli.command.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.broker.offline.LogName;
import io.gokafka.broker.offline.RecoveryOutlook;
import io.gokafka.broker.offline.RecoveryOutlook.Partition;
import io.gokafka.broker.offline.RecoveryOutlook.Risk;
import io.gokafka.cli.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The text and JSON output for what a recovery keeps and loses. Pure.
 *
 * @param self the broker whose data directory is being recovered
 */
record RecoveryViews(RecoveryOutlook outlook, BrokerId self, Instant now) {
    private static final int MAX_LISTED = 10;

    String text() {
        return switch (outlook.stage()) {
            case NOT_NEEDED ->
                "Nothing to recover: a metadata leader can be elected from " + names(outlook.survivors())
                        + ". Start as usual, after which you can use 'gokafka topics recover' and 'gokafka brokers remove'.";
            case INTERRUPTED ->
                "An earlier recovery of broker " + self + " was interrupted. The broker will not start until the"
                        + " recovery is complete.";
            case NEEDED -> String.join("\n", losses());
        };
    }

    private List<String> losses() {
        List<String> lines = new ArrayList<>();
        lines.add("Survivors:   " + names(outlook.survivors()));
        lines.add("Lost:        " + names(outlook.lost()) + " (metadata voters: " + names(outlook.metadataVoters())
                + ")");
        lines.add("Metadata:    from " + outlook.metadataFrom() + age());
        lines.add("");
        lines.add("What may be lost:");
        lines.add("- Later changes to topics, settings, users and ACLs. Deleted users or topics may reappear.");
        for (Risk risk : Risk.values()) {
            List<Partition> found = outlook.partitions().stream()
                    .filter(each -> each.risk() == risk)
                    .toList();
            if (!found.isEmpty()) {
                lines.add("- " + Amounts.plural(found.size(), "partition") + " " + meaning(risk));
                lines.add("    " + byTopic(found));
            }
        }
        addLogs(lines, outlook.damagedLogs(), "cannot be opened and will be quarantined");
        addLogs(lines, outlook.unknownLogs(), "cannot be matched to a known topic and will be deleted");
        lines.add("- The tail of each log is kept even if it was never acknowledged. Open transactions are aborted");
        lines.add("  unless their producers continue. A recent transaction may be visible in only some partitions.");
        lines.add("- Until new brokers join, records have fewer replicas, regardless of min.insync.replicas.");
        if (!outlook.metadataFrom().equals(self)) {
            lines.add("This list is based on older metadata. Run the command on " + outlook.metadataFrom()
                    + " to see all topics.");
        }
        lines.add("");
        return lines;
    }

    private String age() {
        return outlook.metadataTime()
                .map(time -> ", last changed at " + time.truncatedTo(ChronoUnit.SECONDS) + " ("
                        + Amounts.span(time.isBefore(now) ? Duration.between(time, now) : Duration.ZERO) + " ago)")
                .orElse("");
    }

    private static String meaning(Risk risk) {
        return switch (risk) {
            case NO_REPLICA -> "with no surviving replica: ALL records are lost and offsets restart at 0.";
            case BEHIND -> "with a replica that was behind or still being populated: MANY records may be lost.";
            case FOLLOWER -> "with a follower's replica: the latest records may be lost.";
            case LEADER -> "with the last leader's replica: records are lost only if the others continued without it.";
            case NONE -> "with a majority of replicas surviving: no acknowledged records are lost.";
        };
    }

    /** Lists user topics before internal ones. */
    private static String byTopic(List<Partition> partitions) {
        Map<String, List<String>> topics = new TreeMap<>(
                Comparator.comparing((String topic) -> topic.startsWith("__")).thenComparing(topic -> topic));
        partitions.forEach(each -> topics.computeIfAbsent(each.name().topic(), _ -> new ArrayList<>())
                .add(Integer.toString(each.name().partition())));
        return some(topics.entrySet().stream()
                .map(topic -> topic.getKey() + " [" + some(topic.getValue()) + "]")
                .toList());
    }

    private static void addLogs(List<String> lines, List<LogId> logs, String fate) {
        if (!logs.isEmpty()) {
            lines.add("- " + Amounts.plural(logs.size(), "log") + " on this broker " + fate + ":");
            lines.add("    "
                    + some(logs.stream().map(log -> LogName.of(log).shortName()).toList()));
        }
    }

    private static String some(List<String> items) {
        int more = items.size() - MAX_LISTED;
        return more <= 0
                ? String.join(", ", items)
                : String.join(", ", items.subList(0, MAX_LISTED)) + " and " + more + " more (see --output json)";
    }

    private static String names(List<BrokerId> brokers) {
        return brokers.isEmpty()
                ? "none"
                : brokers.stream().map(BrokerId::value).collect(Collectors.joining(", "));
    }

    /** What to do after the recovery. */
    String next() {
        List<BrokerId> others =
                outlook.survivors().stream().filter(each -> !each.equals(self)).toList();
        return "Recovered broker " + self + ". "
                + (others.isEmpty()
                        ? "Start it as usual."
                        : "Run the same command on " + names(others) + ", then start all survivors as usual.")
                + "\nStart new brokers with an empty data directory and --join-addr; topics regain their replicas as they join.\nNever start a lost broker with its old data.";
    }

    record OutlookJson(
            BrokerId broker,
            String stage,
            boolean recovered,
            Collection<BrokerId> survivors,
            Collection<BrokerId> lost,
            Collection<BrokerId> metadataVoters,
            BrokerId metadataFrom,
            @Nullable String metadataTime,
            Collection<String> damagedLogs,
            Collection<String> unknownLogs,
            List<PartitionJson> partitions) {}

    record PartitionJson(String topic, int partition, BrokerId leader, long endOffset, String risk) {}

    OutlookJson json(boolean wasApplied) {
        List<PartitionJson> partitions = outlook.partitions().stream()
                .map(each -> new PartitionJson(
                        each.name().topic(),
                        each.name().partition(),
                        each.leader(),
                        each.endOffset(),
                        word(each.risk())))
                .toList();
        return new OutlookJson(
                self,
                word(outlook.stage()),
                wasApplied,
                outlook.survivors(),
                outlook.lost(),
                outlook.metadataVoters(),
                outlook.metadataFrom(),
                outlook.metadataTime().map(Instant::toString).orElse(null),
                outlook.damagedLogs().stream().map(Object::toString).toList(),
                outlook.unknownLogs().stream().map(Object::toString).toList(),
                outlook.stage() == RecoveryOutlook.Stage.NEEDED ? partitions : List.of());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
