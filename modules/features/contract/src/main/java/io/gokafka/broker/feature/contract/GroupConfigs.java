package io.gokafka.broker.feature.contract;

import java.util.Map;

/**
 * The settings that are set on one group, as portable state.
 *
 * @param settings by name; with the {@link DeadLetterOwner}s if the other cluster tells them
 */
public record GroupConfigs(Map<String, String> settings) {
    /** The kind of this state. A part is a group. */
    public static final String KIND = "group-settings";
}
