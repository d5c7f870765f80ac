package io.gokafka.broker.feature.validation;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.topic.TopicConfig;
import java.util.Map;
import java.util.Optional;

/** Rejects schema validation settings that cannot work. */
public final class ValidationPart implements MetadataPart {
    @Override
    public void checkSettings(ClusterImage image, String topic, Map<String, String> configs) {
        if (configs.keySet().stream().noneMatch(SchemaSettings::contains)) {
            return;
        }
        TopicConfig config =
                DynamicSettings.USUAL_TOPIC.with(image.brokerConfigs().under(configs, Optional.empty()));
        SchemaSettings.checkAliases(configs, config);
        boolean takesDeadLetters = Boolean.parseBoolean(
                configs.getOrDefault(DeadLetter.TOPIC_SWITCH, "").strip());
        if (takesDeadLetters
                && config.cleanup().compacts()
                && SchemaSettings.requirements(config).isAnyEnabled()) {
            throw new RequestException(
                    ErrorCode.INVALID_CONFIG,
                    "a compacted topic that requires schema IDs cannot accept dead letters; set cleanup.policy=delete, disable validation, or remove "
                            + DeadLetter.TOPIC_SWITCH);
        }
    }
}
