package io.gokafka.broker.feature.prefix;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes how long topics retain their records under given defaults. Pure.
 *
 * @param configured the retention in this broker's configuration file
 */
record Retentions(BrokerConfigs defaults, TopicConfig.Retention configured) {
    static final String SETTING = "retention.ms";
    private static final Set<String> SETTINGS = Set.of(
            SETTING,
            "cleanup.policy",
            TopicSetting.DELIVERY_DELAY,
            "segment.ms",
            "message.timestamp.type",
            "message.timestamp.after.max.ms");

    /**
     * The longest retention on any broker, in milliseconds; {@link Long#MAX_VALUE} if unlimited. It is 0 for a compact-only topic, which
     * holds state such as a changelog or schedules, and has no retention.
     */
    long longest(Map<String, String> configs) {
        return defaults.byBroker().keySet().stream()
                .mapToLong(broker -> on(Optional.of(broker), configs))
                .reduce(on(Optional.empty(), configs), Math::max);
    }

    /** For each setting, how long it extends a topic's retention, given the cluster's defaults. */
    Map<String, Long> extensions(Map<String, String> configs) {
        return extensions(config(Optional.empty(), configs));
    }

    private TopicConfig config(Optional<BrokerId> broker, Map<String, String> configs) {
        Map<String, String> values = new HashMap<>(defaults.under(configs, broker));
        values.keySet().retainAll(SETTINGS);
        return TopicConfig.defaults(LogConfig.DEFAULT, 1, configured).with(values);
    }

    private long on(Optional<BrokerId> broker, Map<String, String> configs) {
        TopicConfig config = config(broker, configs);
        if (!config.cleanup().deletes()) {
            return config.cleanup().compacts() ? 0 : Long.MAX_VALUE;
        }
        return config.retention().maxAgeMillis() < 0
                ? Long.MAX_VALUE
                : extensions(config).values().stream().reduce(config.retention().maxAgeMillis(), Retentions::sum);
    }

    /** How long other settings extend retention: a delivery delay, and later segment rolls or timestamps than the defaults allow. */
    private static Map<String, Long> extensions(TopicConfig config) {
        TopicConfig.Timestamps times = config.timestamps();
        Map<String, Long> extensions = new TreeMap<>(Map.of(
                TopicSetting.DELIVERY_DELAY,
                times.deliveryDelayMillis(),
                "segment.ms",
                config.log().segmentAge().minus(LogConfig.DEFAULT.segmentAge()).toMillis(),
                "message.timestamp.after.max.ms",
                times.logAppendTime() ? 0 : times.maxAheadMillis() - TopicConfig.Timestamps.DEFAULT.maxAheadMillis()));
        extensions.values().removeIf(millis -> millis <= 0);
        return extensions;
    }

    private static long sum(long millis, long more) {
        return millis + Math.min(more, Long.MAX_VALUE - millis);
    }

    static String text(long millis) {
        return millis == Long.MAX_VALUE ? "forever" : "for " + PrefixLimit.MAX_RETENTION.text(millis);
    }
}
