package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.TopicPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks a topic change against the limits on partitions, retention and replication. A topic may predate a limit, so a change is only
 * rejected if it goes further beyond one, and any step back toward it is allowed. Pure.
 */
final class LimitRules {
    private final ClusterImage image;
    private final Retentions retentionBefore;
    private final Retentions retentionAfter;
    private final boolean isRestore;

    /** The partition count by prefix, including the plan's earlier topics. */
    private final Map<String, Long> partitions = new HashMap<>();

    private LimitRules(ClusterImage image, TopicPlan plan) {
        this.image = image;
        this.isRestore = plan.isRestore();
        this.retentionBefore = new Retentions(image.brokerConfigs(), plan.usual());
        this.retentionAfter = new Retentions(plan.defaults(), plan.usual());
    }

    static Optional<CheckPrefixLimits.Violation> firstViolation(ClusterImage image, Prefixes prefixes, TopicPlan plan) {
        LimitRules rules = new LimitRules(image, plan);
        for (TopicPlan.Topic topic : plan.topics()) {
            for (Prefix prefix : prefixes.covering(topic.name())) {
                Optional<String> rejection = rules.judge(prefix, topic);
                if (rejection.isPresent()) {
                    return Optional.of(new CheckPrefixLimits.Violation(topic.name(), rejection.get()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> judge(Prefix prefix, TopicPlan.Topic after) {
        if (image.isInternal(after.name())) {
            return Optional.empty();
        }
        Optional<TopicPlan.Topic> before = image.topic(after.name()).map(TopicPlan.Topic::of);
        List<Integer> factorsBefore = before.map(TopicPlan.Topic::factors).orElse(List.of());
        return partitions(prefix, after, after.factors().size() - factorsBefore.size())
                .or(() -> replication(prefix, after, factorsBefore))
                .or(() -> retention(prefix, after, before));
    }

    private Optional<String> partitions(Prefix prefix, TopicPlan.Topic topic, int added) {
        if (added == 0) {
            return Optional.empty();
        }
        long total = partitions.computeIfAbsent(prefix.name(), this::currentPartitions) + added;
        partitions.put(prefix.name(), total);
        return added < 0 || total <= prefix.limit(PrefixLimit.MAX_PARTITIONS)
                ? Optional.empty()
                : Optional.of(prefix.rejection(
                        "topic '" + topic.name() + "' would take its prefix from " + currentPartitions(prefix.name())
                                + " to " + total + " partitions",
                        PrefixLimit.MAX_PARTITIONS,
                        "Request fewer partitions or delete topics"));
    }

    private long currentPartitions(String prefix) {
        return image.topics().values().stream()
                .filter(topic -> topic.name().startsWith(prefix) && !topic.isInternal())
                .mapToLong(ClusterImage.Topic::partitionCount)
                .sum();
    }

    private static Optional<String> replication(Prefix prefix, TopicPlan.Topic topic, List<Integer> before) {
        long least = prefix.limit(PrefixLimit.MIN_REPLICATION_FACTOR);
        for (int partition = 0; partition < topic.factors().size(); partition++) {
            int factor = topic.factors().get(partition);
            if (factor < least && (partition >= before.size() || factor < before.get(partition))) {
                return Optional.of(prefix.rejection(
                        "partition " + topic.name() + "-" + partition + " would have replication factor " + factor,
                        PrefixLimit.MIN_REPLICATION_FACTOR,
                        "Use a higher replication factor"));
            }
        }
        return Optional.empty();
    }

    private Optional<String> retention(Prefix prefix, TopicPlan.Topic topic, Optional<TopicPlan.Topic> before) {
        long millis = retentionAfter.longest(topic.configs());
        // A restored topic may predate the limit, and the settings in a backup cannot be changed.
        if (isRestore
                || millis <= prefix.limit(PrefixLimit.MAX_RETENTION)
                || before.filter(old -> millis <= retentionBefore.longest(old.configs()))
                        .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(prefix.rejection(
                "topic '" + topic.name() + "' would retain records " + Retentions.text(millis),
                PrefixLimit.MAX_RETENTION,
                retentionRemedy(prefix, topic)));
    }

    private String retentionRemedy(Prefix prefix, TopicPlan.Topic topic) {
        Set<String> extending = retentionAfter.extensions(topic.configs()).keySet();
        return extending.isEmpty()
                ? "Set the topic's " + Retentions.SETTING + " to at most " + prefix.limit(PrefixLimit.MAX_RETENTION)
                        + " and use a cleanup.policy that includes delete"
                : "The topic's " + String.join(" and ", extending) + " would retain records beyond its "
                        + Retentions.SETTING + ", so lower one of these settings";
    }
}
