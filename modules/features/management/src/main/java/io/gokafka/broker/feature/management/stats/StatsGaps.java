package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what is missing or stale in a stats snapshot, so that a missing response is not mistaken for "none". Pure. */
public final class StatsGaps {
    /** A poll waits for unresponsive brokers, and a busy broker is late. */
    private static final Duration SLACK = Duration.ofSeconds(8);

    private static final int EXAMPLES = 3;

    private StatsGaps() {}

    /** Present when the next poll is overdue. {@code now} is in epoch milliseconds. */
    public static Optional<String> age(ClusterStats clusterStats, long now) {
        if (clusterStats.time() == 0) {
            return Optional.of("This broker has not collected the cluster's statistics, groups and queues yet.");
        }
        Duration age = Duration.ofMillis(now - clusterStats.time());
        return age.compareTo(clusterStats.interval().plus(SLACK)) > 0
                ? Optional.of("Statistics, groups and queues were last updated " + age.toSeconds() + " s ago.")
                : Optional.empty();
    }

    /** Present when consumer groups may be missing. */
    public static Optional<String> groups(ClusterStats clusterStats) {
        return uncoordinated(
                clusterStats, TopicNames.CONSUMER_OFFSETS, clusterStats.omittedGroups(), "Groups and their lag");
    }

    /** Present when share groups may be missing. */
    public static Optional<String> queues(ClusterStats clusterStats) {
        return uncoordinated(
                clusterStats,
                TopicNames.SHARE_GROUP_STATE,
                clusterStats.queues().omitted(),
                "Queues");
    }

    /** The sentences of {@link #groups} and {@link #queues}. */
    public static List<String> readers(ClusterStats clusterStats) {
        return Stream.concat(groups(clusterStats).stream(), queues(clusterStats).stream())
                .toList();
    }

    /** Present when no leader has reported statistics for some partitions of the shown topics. */
    public static Optional<String> partitions(ClusterStats clusterStats, Predicate<String> isShown) {
        return unanswered(clusterStats
                .partitions()
                .filter(each -> !each.isCurrent() && isShown.test(each.topic()))
                .map(each -> new TopicPartition(each.topic(), each.state().partition())));
    }

    /** Names the first few partitions whose leaders did not respond. Empty if there are none. */
    public static Optional<String> unanswered(Stream<TopicPartition> partitions) {
        List<TopicPartition> all = partitions
                .distinct()
                .sorted(Comparator.comparing(each -> TopicNames.isInternal(each.topic())))
                .toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of("Statistics for " + all.size() + (all.size() == 1 ? " partition" : " partitions")
                        + " are missing or stale because no leader responded: "
                        + all.stream()
                                .limit(EXAMPLES)
                                .map(TopicPartition::toString)
                                .collect(Collectors.joining(", ")) + (all.size() > EXAMPLES ? " and others." : "."));
    }

    private static Optional<String> uncoordinated(
            ClusterStats clusterStats, String internalTopic, Omitted omitted, String what) {
        List<PartitionStats> all = Optional.ofNullable(clusterStats.topics().get(internalTopic))
                .map(TopicStats::partitions)
                .orElse(List.of());
        long silent = all.stream()
                .filter(partition -> partition.logs().stream()
                        .noneMatch(
                                each -> each.log().leads() && omitted.counted().contains(each.broker())))
                .count();
        return silent == 0
                ? Optional.empty()
                : Optional.of(what + " may be missing because no coordinator responded for " + silent + " of "
                        + all.size() + " partitions of " + internalTopic + ".");
    }
}
