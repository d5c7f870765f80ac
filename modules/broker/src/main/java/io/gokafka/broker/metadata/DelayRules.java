package io.gokafka.broker.metadata;

import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicSetting;
import java.util.Map;

/** Keeps the delay of a topic out of the metadata while a broker may ignore it, and deliver records early. Pure. */
public final class DelayRules {
    private DelayRules() {}

    /** Refuses a topic's settings with {@code UNSUPPORTED} if they name a delay, and the cluster's level is too low for one. */
    public static void check(Map<String, String> configs, FeatureLevel level) {
        if (configs.containsKey(TopicSetting.DELIVERY_DELAY)) {
            level.require(FeatureLevel.QUEUES, "topics with " + TopicSetting.DELIVERY_DELAY);
        }
    }
}
