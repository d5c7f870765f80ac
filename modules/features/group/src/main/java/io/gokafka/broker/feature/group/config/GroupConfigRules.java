package io.gokafka.broker.feature.group.config;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.feature.contract.DeadLetterOwner;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.metadata.SettingRules;
import java.util.Map;

/**
 * Validates per-group settings.
 *
 * @param times the broker's defaults and bounds for consumer groups
 * @param share the defaults and bounds for share groups
 * @param isGroupClosed whether the group's coordinator has found no workers, and is keeping them out until the change is stored
 */
public record GroupConfigRules(ConsumerTimes times, ShareSettings share, boolean isGroupClosed)
        implements SettingRules {
    @Override
    public void checkName(String name) {
        if (ShareGroupSetting.find(name).isEmpty() && !DeadLetterOwner.isKey(name)) {
            var _ = GroupConfig.named(name);
        }
    }

    @Override
    public void check(Map<String, String> settings) {
        GroupConfig.check(settings, times);
        share.check(settings);
    }

    /** Throws {@code NOT_COORDINATOR} for a change of the ordering mode that has not come through the group's coordinator. */
    @Override
    public void checkChange(Map<String, String> before, Map<String, String> after) {
        if (!isGroupClosed
                && share.configOf(before).isOrderedByKey()
                        != share.configOf(after).isOrderedByKey()) {
            throw new RequestException(
                    ErrorCode.NOT_COORDINATOR, "only the group coordinator can change the ordering mode");
        }
    }

    @Override
    public void removeOrphans(Map<String, String> settings) {
        DeadLetterOwner.OWNED.stream()
                .filter(setting -> !settings.containsKey(setting.key()))
                .forEach(setting -> settings.remove(DeadLetterOwner.keyOf(setting)));
    }
}
