package io.gokafka.broker.feature.group.config;

import java.util.Map;

/**
 * The per-group overrides of the broker's {@link GroupSettings}.
 *
 * <p>Threading: called from multiple threads, including state machine threads; must not block.
 */
@FunctionalInterface
public interface GroupOverrides {
    /** A group's overrides, keyed by {@link GroupConfig} name; empty if it has none. */
    Map<String, String> configsOf(String group);
}
