package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.SchemaSettings;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A source topic's settings as a copy gets them. The source's defaults are copied too, because this cluster's retention may be shorter.
 *
 * @param followed the settings that the copy has for as long as it is a copy
 * @param leftOut the settings that this cluster refuses, and those that demand a schema id, as {@code name=value}
 */
record CopiedSettings(Map<String, String> followed, List<String> leftOut) {
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final String CLEANUP = "cleanup.policy";
    private static final String RETENTION_BYTES = "retention.bytes";

    /** Kafka before 3.6 has one limit for the past and the future. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    static CopiedSettings of(SourceTopics.Settings source) {
        Map<String, String> followed = new TreeMap<>();
        List<String> leftOut = new ArrayList<>();
        translated(source.effective()).forEach((name, value) -> {
            boolean isFollowed = TopicSetting.isFollowedByLinks(name);
            if (!isFollowed && !source.overridden().contains(name)) {
                return;
            }
            // Producers would be refused after the promotion unless this cluster's registry had the source's ids.
            if (!isAllowed(name, value) || SchemaSettings.contains(name)) {
                leftOut.add(Printable.text(name + "=" + value));
            } else if (isFollowed) {
                followed.put(name, value);
            }
        });
        return new CopiedSettings(followed, leftOut);
    }

    /** The settings of a new copy. Producers would fail after the promotion if {@code min.insync.replicas} were above the replicas here. */
    static Map<String, String> ofNewCopy(SourceTopics.Settings source, int replicas) {
        Map<String, String> configs = new TreeMap<>(of(source).followed());
        String inSync = source.effective().getOrDefault(MIN_IN_SYNC, "");
        if (inSync.matches("[1-9]\\d{0,3}") && Integer.parseInt(inSync) <= replicas) {
            configs.put(MIN_IN_SYNC, inSync);
        }
        return configs;
    }

    /** Says in this cluster's terms what Kafka can say in other ways. Leaving those values out would shorten the retention. */
    private static Map<String, String> translated(Map<String, String> effective) {
        Map<String, String> settings = new TreeMap<>(effective);
        String difference = settings.remove(TIMESTAMP_DIFFERENCE);
        if (difference != null) {
            settings.putIfAbsent("message.timestamp.before.max.ms", difference);
            settings.putIfAbsent("message.timestamp.after.max.ms", difference);
        }
        if (settings.getOrDefault(CLEANUP, "delete").isBlank()) {
            settings.putAll(Map.of(CLEANUP, "delete", "retention.ms", "-1", RETENTION_BYTES, "-1"));
        }
        settings.computeIfPresent(RETENTION_BYTES, (_, bytes) -> bytes.startsWith("-") ? "-1" : bytes);
        settings.remove(TopicSetting.DELIVERY_DELAY, "0"); // only a real delay needs a higher feature level
        return settings;
    }

    private static boolean isAllowed(String name, String value) {
        try {
            TopicConfig.check(
                    name.equals(TopicSetting.DELIVERY_DELAY)
                            ? Map.of(name, value, "message.timestamp.type", "LogAppendTime")
                            : Map.of(name, value),
                    true);
            return true;
        } catch (RequestException e) {
            return false;
        }
    }
}
