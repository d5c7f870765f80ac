package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.Map;
import java.util.Optional;

/** Rejects settings and changes that would make a schedule topic lose records or cancellations. */
public final class SchedulePart implements MetadataPart {

    @Override
    public void checkSettings(ClusterImage image, String topic, Map<String, String> configs) {
        if (configs.containsKey(ScheduledRecords.STANDBYS)) {
            image.level().require(FeatureLevel.REMOVALS, ScheduledRecords.STANDBYS);
        }
        Optional<String> target = ScheduledRecords.targetOf(configs);
        if (image.topic(topic)
                .filter(before -> isScheduleTopic(before) != target.isPresent())
                .isPresent()) {
            throw invalid(
                    target.isPresent()
                            ? "topic '" + topic
                                    + "' already exists and its records were not validated as schedules; set schedule.target on a new topic, or delete and re-create this one"
                            : "without schedule.target, the pending records in topic '" + topic
                                    + "' would never be delivered; set schedule.paused=true or delete the topic");
        }
        if (target.isPresent()) {
            checkOtherSettings(configs);
            checkNoChain(image, topic, target.get());
        } else if (ScheduledRecords.isPaused(configs)) {
            throw invalid(
                    "topic '" + topic
                            + "' has no schedule.target, so schedule.paused would have no effect; pause the schedule topic instead");
        }
    }

    @Override
    public void checkAddPartitions(ClusterImage image, ClusterImage.Topic topic) {
        if (isScheduleTopic(topic)) {
            throw new RequestException(
                    ErrorCode.INVALID_PARTITIONS,
                    "cannot add partitions to schedule topic '" + topic.name()
                            + "' because cancellations would miss pending records; create a second schedule topic with the same target");
        }
    }

    /** The cleanup policy must be the topic's own, because the brokers' default can change. */
    private static void checkOtherSettings(Map<String, String> configs) {
        TopicConfig config = DynamicSettings.USUAL_TOPIC.with(configs);
        if (config.cleanup() != TopicConfig.Cleanup.COMPACT) {
            throw invalid(
                    "a topic with schedule.target requires cleanup.policy=compact without delete, because retention would delete pending records");
        }
        if (config.timestamps().deliveryDelayMillis() > 0) {
            throw invalid(
                    "each record in a schedule topic has its own delivery time; remove " + TopicSetting.DELIVERY_DELAY);
        }
        if (Boolean.parseBoolean(
                configs.getOrDefault(DeadLetter.TOPIC_SWITCH, "").strip())) {
            throw invalid("a schedule topic cannot accept dead letters; remove " + DeadLetter.TOPIC_SWITCH);
        }
    }

    private static void checkNoChain(ClusterImage image, String topic, String target) {
        if (target.equals(topic)
                || image.topic(target).filter(SchedulePart::isScheduleTopic).isPresent()) {
            throw invalid(
                    "schedule.target points to schedule topic '" + target + "'; specify the topic that consumers read");
        }
        if (image.topics().values().stream()
                .anyMatch(other -> ScheduledRecords.targetOf(other.configs()).equals(Optional.of(topic)))) {
            throw invalid(
                    "topic '" + topic
                            + "' is the target of a schedule topic, so it cannot have its own schedule.target; choose another name");
        }
    }

    private static boolean isScheduleTopic(ClusterImage.Topic topic) {
        return ScheduledRecords.targetOf(topic.configs()).isPresent();
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_CONFIG, message);
    }
}
