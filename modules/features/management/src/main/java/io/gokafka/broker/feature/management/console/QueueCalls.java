package io.gokafka.broker.feature.management.console;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.feature.management.stats.ClusterStats;
import io.gokafka.broker.feature.management.stats.StatsGaps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Share groups. The list comes from the last poll; a single group is fetched from its coordinator. */
final class QueueCalls {
    private static final int MAX_LINES = 5;

    private record View(
            String name,
            GroupState state,
            int members,
            QueueSummary figures,
            Optional<String> deadLetterTopic,
            boolean orderedByKey,
            OptionalLong blocked,
            List<Line> longestLines) {}

    /** Omits the key, because the page reads the blocking record like any other, with the user's permissions. */
    private record Line(String topic, int partition, KeyWaits keyWaits, boolean mayRead) {}

    private record Partition(
            String topic, int partition, long startOffset, QueueSummary figures, Optional<KeyWaits> keyWaits) {}

    private record Setting(String name, Optional<String> value, boolean isDefault) {}

    private QueueCalls() {}

    static Object list(Call call) throws InterruptedException {
        ClusterStats clusterStats = call.clusterStats();
        List<QueueFigures> visible = clusterStats.queues().partitions().stream()
                .filter(each -> call.seesGroup(each.group()) && call.seesTopic(each.topic()))
                .toList();
        call.gaps().add(StatsGaps.queues(clusterStats));
        noteUnknown(call, visible);
        Stream<QueueSummary> rows = QueueSummary.byGroup(visible, clusterStats.time()).stream()
                .sorted(call.<QueueSummary>order(Map.of(
                        "waiting", row -> (double) row.waiting().orElse(0),
                        "dead", row -> (double) row.dead().orElse(0),
                        "oldest", row -> (double) row.oldestAgeSeconds().orElse(0))));
        return call.page(rows, QueueSummary::group)
                .lacking(call.omitted(clusterStats.queues().omitted().total()));
    }

    static Object describe(Call call) {
        DescribeGroup.Result group = shareGroup(call);
        List<QueueFigures> stats = figures(call);
        boolean isOrdered = isOrderedByKey(call);
        return new View(
                group.name(),
                group.state(),
                group.members().size(),
                sums(call, stats),
                call.has(Right.group(Operation.DESCRIBE_CONFIGS, call.name()))
                        ? DeadLetterCalls.topicName(call)
                        : Optional.empty(),
                isOrdered,
                isOrdered ? QueueSummary.blocked(stats) : OptionalLong.empty(),
                longestLines(call, stats));
    }

    /** From the settings, because a group that has used no partition has no statistics. */
    private static boolean isOrderedByKey(Call call) {
        return ShareGroupSetting.isOrderedByKey(
                call.backend().image().get().groupConfigs().getOrDefault(call.name(), Map.of()));
    }

    private static List<Line> longestLines(Call call, List<QueueFigures> stats) {
        return QueueSummary.byLongestLine(stats).stream()
                .limit(MAX_LINES)
                .map(each -> new Line(
                        each.topic(),
                        each.partition(),
                        each.keyWaits().orElseThrow(),
                        call.has(Right.topic(Operation.READ, each.topic()))))
                .toList();
    }

    /** The names of the ordered queues that read a topic. */
    static Object orderedOfTopic(Call call) throws InterruptedException {
        String topic = call.topic(call.name()).name();
        ClusterStats clusterStats = call.clusterStats();
        call.gaps().add(StatsGaps.queues(clusterStats));
        Stream<String> names = clusterStats.queues().partitions().stream()
                .filter(each -> each.orderedByKey() && each.topic().equals(topic))
                .map(QueueFigures::group)
                .distinct()
                .filter(call::seesGroup);
        return call.page(names, name -> name)
                .lacking(call.omitted(clusterStats.queues().omitted().total()));
    }

    static Object alter(Call call) {
        List<AlterTopicConfig.Change> changes =
                SettingCalls.changes(call.fields().only("settings"));
        if (changes.isEmpty()) {
            throw Fields.invalid("nothing to change; specify 'settings'");
        }
        var _ = shareGroup(call);
        call.ask(new AlterGroupConfig(call.name(), changes, false, false));
        return Call.DONE;
    }

    static Object partitions(Call call) {
        var _ = shareGroup(call);
        return call.page(figures(call).stream(), QueueFigures::topic)
                .map(each -> new Partition(
                        each.topic(),
                        each.partition(),
                        each.startOffset(),
                        sums(call, List.of(each)),
                        each.keyWaits()));
    }

    static Object settings(Call call) {
        Stream<Setting> settings =
                call.ask(new DescribeConfig(new DescribeConfig.Resource.Group(call.name()))).entries().stream()
                        .filter(each ->
                                each.name().startsWith("share.") || each.name().startsWith("errors."))
                        .map(each ->
                                new Setting(each.name(), each.value(), each.source() != DescribeConfig.Source.GROUP));
        return call.page(settings, Setting::name);
    }

    private static DescribeGroup.Result shareGroup(Call call) {
        DescribeGroup.Result group = GroupCalls.group(call);
        if (group.type() != GroupType.SHARE) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_GROUP, "group " + call.name() + " is a consumer group; see the Groups page");
        }
        return group;
    }

    static List<QueueFigures> figures(Call call) {
        List<QueueFigures> stats = call.ask(new DescribeShareOffsets(call.name(), Optional.empty()))
                .partitions();
        noteUnknown(call, stats);
        return stats;
    }

    private static void noteUnknown(Call call, List<QueueFigures> stats) {
        call.gaps()
                .add(StatsGaps.unanswered(stats.stream()
                        .filter(each -> each.waiting() < 0)
                        .map(each -> new TopicPartition(each.topic(), each.partition()))));
    }

    private static QueueSummary sums(Call call, List<QueueFigures> partitions) {
        return QueueSummary.of(call.name(), partitions, call.backend().clock().millis());
    }
}
