package org.example.gokafka.keys;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.topic.TopicSetting;
import java.util.List;
import java.util.Map;

/** The topic setting, and its rule beside the topic's other settings. */
public final class KeysSetting implements TopicSetting.Provider, MetadataPart {
    static final String NAME = "keys.required";

    @Override
    public List<TopicSetting> settings() {
        return List.of(new TopicSetting(
                NAME,
                DescribeConfig.Type.BOOLEAN,
                "true, false",
                "Whether the topic refuses records without a key.",
                config -> config.checked().getOrDefault(NAME, "false"),
                (config, value) -> switch (value) {
                    case "true" -> config.withChecked(NAME, value);
                    case "false" -> config;
                    default -> throw new IllegalArgumentException("it is neither true nor false");
                }));
    }

    @Override
    public void checkSettings(ClusterImage image, String topic, Map<String, String> configs) {
        if (isOn(configs, NAME) && isOn(configs, DeadLetter.TOPIC_SWITCH)) {
            throw new RequestException(ErrorCode.INVALID_CONFIG, "a dead letter may have no key: remove " + NAME);
        }
    }

    private static boolean isOn(Map<String, String> configs, String name) {
        return Boolean.parseBoolean(configs.getOrDefault(name, "").strip());
    }
}
