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
                        "the name of a topic",
                        "Makes a new compacted topic a schedule topic. Each record is appended to the named topic at the time in the header deliver-at.",
                        config -> config.checked().getOrDefault(ScheduledRecords.TARGET, ""),
                        ScheduleSettings::withTarget),
                new TopicSetting(
                        ScheduledRecords.PAUSED,
                        DescribeConfig.Type.BOOLEAN,
                        "true or false",
                        "Whether the due records of a schedule topic wait.",
                        _ -> "false",
                        ScheduleSettings::checkPaused),
                new TopicSetting(
                        ScheduledRecords.OWNER,
                        DescribeConfig.Type.STRING,
                        "USER@HOST",
                        "The user with whose rights a schedule topic delivers. The broker notes the user who sets schedule.target, except for a super user.",
                        _ -> "",
                        ScheduleSettings::checkOwner));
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
            throw new IllegalArgumentException("an internal topic takes no records from clients");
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
