package io.gokafka.broker.feature.group.config;

import java.util.Map;

/**
 * The settings with which single groups override the broker's {@link GroupSettings}.
 *
 * <p>Threading: called by several threads, among them the threads of state machines; must not block.
 */
@FunctionalInterface
public interface GroupOverrides {
    /** The overrides of a group, by the names of {@link GroupConfig}; empty when the group has none. */
    Map<String, String> configsOf(String group);
}
