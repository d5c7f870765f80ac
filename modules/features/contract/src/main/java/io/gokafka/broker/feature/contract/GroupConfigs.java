package io.gokafka.broker.feature.contract;

import java.util.Map;

/**
 * One group's own settings, as portable state.
 *
 * @param settings by name, including the {@link DeadLetterOwner}s if the other cluster exports them
 */
public record GroupConfigs(Map<String, String> settings) {
    /** The kind of this state, which has one part per group. */
    public static final String KIND = "group-settings";
}
