package io.gokafka.broker.feature.group.config;

import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.metadata.SettingRules;
import java.util.Map;

/**
 * Which settings a single group may have.
 *
 * @param times the broker's defaults and bounds
 */
public record GroupConfigRules(ConsumerTimes times) implements SettingRules {
    @Override
    public void checkName(String name) {
        var _ = GroupConfig.named(name);
    }

    @Override
    public void check(Map<String, String> settings) {
        GroupConfig.check(settings, times);
    }
}
