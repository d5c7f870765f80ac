package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.TopicNames;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.List;

/** The settings of a schedule topic. */
public final class ScheduleSettings implements TopicSetting.Provider {
    @Override
    public List<TopicSetting> settings() {
        return List.of(
                new TopicSetting(
                        ScheduledRecords.TARGET,
                        DescribeConfig.Type.STRING,
                        "a topic name",
                        "Turns a new compacted topic into a schedule topic. Each record is delivered to this target topic at the time in its deliver-at header.",
                        config -> config.checked().getOrDefault(ScheduledRecords.TARGET, ""),
                        ScheduleSettings::withTarget),
                new TopicSetting(
                        ScheduledRecords.PAUSED,
                        DescribeConfig.Type.BOOLEAN,
                        "true or false",
                        "Whether delivery from a schedule topic is paused.",
                        _ -> "false",
                        ScheduleSettings::checkPaused),
                new TopicSetting(
                        ScheduledRecords.OWNER,
                        DescribeConfig.Type.STRING,
                        "USER@HOST",
                        "User whose permissions a schedule topic uses for delivery. The broker records whoever sets schedule.target, unless that is a super user.",
                        _ -> "",
                        ScheduleSettings::checkOwner),
                new TopicSetting(
                        ScheduledRecords.STANDBYS,
                        DescribeConfig.Type.STRING,
                        "a list that the brokers maintain",
                        "Standby clusters that mirror a schedule topic. After an outage, delivery waits until they confirm that they have not taken over. Delete the setting to stop waiting.",
                        _ -> "",
                        (config, _) -> config));
    }

    /** Tools that copy a topic also write the empty default back. */
    private static TopicConfig withTarget(TopicConfig config, String target) {
        if (target.isEmpty()) {
            return config;
        }
        TopicNames.problem(target).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        if (TopicNames.isInternal(target)) {
            throw new IllegalArgumentException("clients cannot write to an internal topic");
        }
        return config.withChecked(ScheduledRecords.TARGET, target);
    }

    private static TopicConfig checkPaused(TopicConfig config, String value) {
        var _ = Quantities.flag(value);
        return config;
    }

    private static TopicConfig checkOwner(TopicConfig config, String value) {
        var _ = ScheduleOwner.parse(value);
        return config;
    }
}
