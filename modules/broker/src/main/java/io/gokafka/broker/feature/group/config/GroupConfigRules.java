package io.gokafka.broker.feature.group.config;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.feature.contract.DeadLetterOwner;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.metadata.SettingRules;
import io.gokafka.broker.state.FeatureLevel;
import java.util.Map;

/**
 * Which settings a single group may have.
 *
 * @param times the broker's defaults and bounds for consumer groups
 * @param share the same for share groups
 * @param level the cluster's feature level
 */
public record GroupConfigRules(ConsumerTimes times, ShareSettings share, FeatureLevel level) implements SettingRules {
    @Override
    public void checkName(String name) {
        if (ShareGroupSetting.find(name).isPresent()) {
            level.require(FeatureLevel.QUEUES, "settings of share groups");
        } else if (name.equals(DeadLetterOwner.KEY)) {
            level.require(FeatureLevel.BROKER_CONFIGS, "owners of dead letters");
        } else {
            var _ = GroupConfig.named(name);
        }
    }

    @Override
    public void check(Map<String, String> settings) {
        GroupConfig.check(settings, times);
        share.check(settings);
    }

    @Override
    public void removeOrphans(Map<String, String> settings) {
        if (!settings.containsKey(DeadLetter.TOPIC_SETTING)) {
            settings.remove(DeadLetterOwner.KEY);
        }
    }
}
