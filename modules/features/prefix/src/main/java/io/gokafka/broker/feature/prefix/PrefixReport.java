package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.metadata.TopicPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Each prefix's usage and limits, as this broker knows them. Thread-safe and non-blocking. */
record PrefixReport(MetadataAccess metadata, LocalSizes sizes) {
    private static final int MAX_VIOLATIONS = 10;

    /** Searches only the topics that {@code namesTopic} accepts for violations. */
    List<DescribePrefixLimits.Prefix> describe(Predicate<String> namesTopic) {
        ClusterImage image = metadata.image();
        Retentions retentions = new Retentions(image.brokerConfigs(), metadata.defaultRetention());
        List<DescribePrefixLimits.Prefix> all = new ArrayList<>();
        Prefixes.of(image).topicsIn(image).forEach((prefix, topics) -> {
            int partitions =
                    topics.stream().mapToInt(ClusterImage.Topic::partitionCount).sum();
            List<String> violations = topics.stream()
                    .filter(topic -> namesTopic.test(topic.name()))
                    .flatMap(topic -> violations(prefix, TopicPlan.Topic.of(topic), retentions).stream())
                    .toList();
            all.add(new DescribePrefixLimits.Prefix(
                    prefix.name(),
                    prefix.limits(),
                    topics.size(),
                    partitions,
                    sizes.bytes(prefix),
                    sizes.unmeasured(prefix, partitions),
                    prefix.isFull(),
                    shortened(prefix, violations)));
        });
        return all;
    }

    private static List<String> violations(Prefix prefix, TopicPlan.Topic topic, Retentions retentions) {
        List<String> found = new ArrayList<>();
        long millis = retentions.longest(topic.configs());
        if (millis > prefix.limit(PrefixLimit.MAX_RETENTION)) {
            found.add("topic '" + topic.name() + "' retains records " + Retentions.text(millis) + ", but "
                    + prefix.describe(PrefixLimit.MAX_RETENTION));
        }
        int factor = Collections.min(topic.factors());
        if (factor < prefix.limit(PrefixLimit.MIN_REPLICATION_FACTOR)) {
            found.add("topic '" + topic.name() + "' has replication factor " + factor + ", but "
                    + prefix.describe(PrefixLimit.MIN_REPLICATION_FACTOR));
        }
        return found;
    }

    private static List<String> shortened(Prefix prefix, List<String> all) {
        return all.size() <= MAX_VIOLATIONS
                ? all
                : Stream.concat(
                                all.stream().limit(MAX_VIOLATIONS),
                                Stream.of("and " + (all.size() - MAX_VIOLATIONS) + " more under prefix '"
                                        + prefix.pattern() + "'"))
                        .toList();
    }
}
