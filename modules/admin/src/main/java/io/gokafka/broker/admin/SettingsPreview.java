package io.gokafka.broker.admin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.DescribeBrokerConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.common.topic.TopicSynonyms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * The effect that a settings change would have. The factory methods have the brokers validate the change without applying it. They block
 * and throw {@link RequestException}.
 *
 * @param differences one for each setting in the change
 * @param risks the topics that would retain less
 */
public record SettingsPreview(List<Difference> differences, List<DeletionRisk> risks) {
    /** The preview of an empty change. */
    public static final SettingsPreview NONE = new SettingsPreview(List.of(), List.of());

    private static final String DEFAULT_POLICY = "log.cleanup.policy";

    /** A setting's old and new value, as brokers describe them. A value that is not set at this level is inherited. */
    public record Difference(String name, String before, boolean wasInherited, String after, boolean isInherited) {
        /** For display: {@code retention.ms: 7 days (inherited) -> 1 hour}. */
        public String text() {
            return name + ": " + words(before, wasInherited)
                    + (before.equals(after) && wasInherited == isInherited
                            ? ", unchanged"
                            : " -> " + words(after, isInherited));
        }

        private String words(String value, boolean inherited) {
            return SettingValues.words(name, value) + (inherited ? " (inherited)" : "");
        }
    }

    /** Previews setting or deleting topic settings. */
    public static SettingsPreview ofTopic(ClusterAccess cluster, String topic, List<Change> changes) {
        if (changes.isEmpty()) {
            return NONE;
        }
        var _ = cluster.validate(new AlterTopicConfig(topic, changes, false, true));
        List<DescribeConfig.Entry> entries = cluster.ask(new DescribeConfig(new DescribeConfig.Resource.Topic(topic)))
                .entries();
        List<Difference> differences =
                differences(entries, DescribeConfig.Source.TOPIC, changes, SettingValues::ofTopic);
        return new SettingsPreview(
                differences,
                DeletionRisk.of(topic, values(entries, List.of()), values(entries, differences)).stream()
                        .toList());
    }

    /** The same for one running broker or for all. The risks cover the topics that the user may see. */
    public static SettingsPreview ofBrokers(ClusterAccess cluster, Optional<BrokerId> broker, List<Change> changes) {
        var _ = cluster.validate(new AlterBrokerConfig(broker, changes, false, true));
        Metadata.Result metadata = cluster.ask(new Metadata(
                List.of(),
                changes.stream().anyMatch(each -> TopicSynonyms.ON_BROKERS.containsValue(each.name())),
                false));
        // A broker that is down can be altered, but cannot describe its values.
        Optional<BrokerId> described =
                broker.flatMap(metadata::broker).filter(BrokerInfo::alive).map(BrokerInfo::id);
        List<DescribeConfig.Entry> entries =
                cluster.ask(new DescribeBrokerConfig(described)).entries();
        List<Difference> differences = differences(
                entries,
                broker.isPresent() ? DescribeConfig.Source.BROKER_OVERRIDE : DescribeConfig.Source.CLUSTER,
                changes,
                SettingValues::ofBrokers);
        BrokerConfigs before = new BrokerConfigs(values(entries, List.of()), Map.of());
        BrokerConfigs after = new BrokerConfigs(values(entries, differences), Map.of());
        return new SettingsPreview(
                described.equals(broker)
                        ? differences
                        : differences.stream()
                                .map(each ->
                                        new Difference(each.name(), "unknown", false, each.after(), each.isInherited()))
                                .toList(),
                ClusterAccess.each(metadata.topics(), topic -> risk(cluster, topic, before, after)).stream()
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static Optional<DeletionRisk> risk(
            ClusterAccess cluster, Metadata.Topic topic, BrokerConfigs before, BrokerConfigs after) {
        if (TopicNames.isInternal(topic.name())) {
            return Optional.empty();
        }
        // An inherited policy in the metadata would hide the new default.
        boolean keepsPolicy = before.valuesOf(DEFAULT_POLICY, Optional.empty())
                .equals(after.valuesOf(DEFAULT_POLICY, Optional.empty()));
        Map<String, String> own = keepsPolicy ? topic.configs() : OwnSettings.of(cluster, topic, () -> {});
        return DeletionRisk.of(topic.name(), before.under(own, Optional.empty()), after.under(own, Optional.empty()));
    }

    private static List<Difference> differences(
            List<DescribeConfig.Entry> entries,
            DescribeConfig.Source own,
            List<Change> changes,
            BinaryOperator<String> described) {
        return changes.stream()
                .map(change -> {
                    Optional<DescribeConfig.Entry> entry = entries.stream()
                            .filter(each -> each.name().equals(change.name()))
                            .findFirst();
                    Optional<DescribeConfig.Entry> set = entry.filter(each -> each.source() == own);
                    String before = entry.flatMap(DescribeConfig.Entry::value).orElse("");
                    String inherited = set.flatMap(
                                    each -> each.fallbacks().stream().findFirst())
                            .map(DescribeConfig.Fallback::value)
                            .orElse(before);
                    return new Difference(
                            change.name(),
                            before,
                            set.isEmpty(),
                            change.value()
                                    .map(value -> described.apply(change.name(), value))
                                    .orElse(inherited),
                            change.value().isEmpty());
                })
                .toList();
    }

    private static Map<String, String> values(List<DescribeConfig.Entry> entries, List<Difference> differences) {
        Map<String, String> values = new HashMap<>();
        entries.forEach(entry -> entry.value().ifPresent(value -> values.put(entry.name(), value)));
        differences.forEach(each -> values.replace(each.name(), each.after()));
        return values;
    }
}
