package io.gokafka.broker.metadata.decision;

import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.topic.LoweredDelay;
import io.gokafka.broker.topic.TopicSetting;
import java.util.List;
import java.util.Map;

/**
 * Ensures that changing a topic's delivery delay neither delivers records early nor lets retention delete them before anyone could read
 * them. Pure.
 */
public final class DelayRules {
    private DelayRules() {}

    /**
     * The records that change a topic's settings.
     *
     * @param now the current time in epoch milliseconds
     */
    public static List<ClusterRecord> configure(ClusterImage.Topic topic, Map<String, String> configs, long now) {
        ClusterRecord configured = new ClusterRecord.TopicConfigured(topic.id(), configs);
        long before = delayOf(topic.configs());
        if (delayOf(configs) >= before) {
            return List.of(configured);
        }
        return List.of(new ClusterRecord.DelayLowered(topic.id(), new LoweredDelay(before, now)), configured);
    }

    private static long delayOf(Map<String, String> configs) {
        String delay = configs.getOrDefault(TopicSetting.DELIVERY_DELAY, "0");
        return DynamicSettings.USUAL_TOPIC
                .with(Map.of(TopicSetting.DELIVERY_DELAY, delay))
                .timestamps()
                .deliveryDelayMillis();
    }
}
