package io.gokafka.broker.metadata;

import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.LoweredDelay;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.List;
import java.util.Map;

/** Keeps a change of a topic's delay from delivering records early, and from deleting records that nobody could read. Pure. */
public final class DelayRules {
    private DelayRules() {}

    /** Refuses a topic's settings with {@code UNSUPPORTED} if they name a delay, and the cluster's level is too low for one. */
    public static void check(Map<String, String> configs, FeatureLevel level) {
        if (configs.containsKey(TopicSetting.DELIVERY_DELAY)) {
            level.require(FeatureLevel.QUEUES, "topics with " + TopicSetting.DELIVERY_DELAY);
        }
    }

    /**
     * The records that give a topic new settings. Before feature level 12, a lower delay is refused if retention could delete the released records at once.
     *
     * @param usual the retention of a topic that sets none, by this broker's configuration
     * @param now milliseconds since 1970
     */
    public static List<ClusterRecord> configure(
            ClusterImage.Topic topic,
            Map<String, String> configs,
            FeatureLevel level,
            TopicConfig.Retention usual,
            long now) {
        ClusterRecord configured = new ClusterRecord.TopicConfigured(topic.id(), configs);
        long before = delayOf(topic.configs());
        if (delayOf(configs) >= before
                || (!level.includes(FeatureLevel.BROKER_CONFIGS) && outlasts(retentionOf(configs, usual), before))) {
            return List.of(configured);
        }
        level.require(
                FeatureLevel.BROKER_CONFIGS,
                "lower delays for topics with retention.bytes, or with a retention.ms below twice the delay,");
        return List.of(new ClusterRecord.DelayLowered(topic.id(), new LoweredDelay(before, now)), configured);
    }

    private static long delayOf(Map<String, String> configs) {
        String delay = configs.getOrDefault(TopicSetting.DELIVERY_DELAY, "0");
        return DynamicSettings.USUAL_TOPIC
                .with(Map.of(TopicSetting.DELIVERY_DELAY, delay))
                .timestamps()
                .deliveryDelayMillis();
    }

    private static TopicConfig.Retention retentionOf(Map<String, String> configs, TopicConfig.Retention usual) {
        TopicConfig.Retention own = DynamicSettings.USUAL_TOPIC.with(configs).retention();
        return new TopicConfig.Retention(
                (configs.containsKey("retention.ms") ? own : usual).maxAgeMillis(),
                (configs.containsKey("retention.bytes") ? own : usual).maxBytes());
    }

    private static boolean outlasts(TopicConfig.Retention retention, long delay) {
        return retention.maxBytes() == TopicConfig.Retention.FOREVER
                && (retention.maxAgeMillis() == TopicConfig.Retention.FOREVER || retention.maxAgeMillis() >= 2 * delay);
    }
}
