package io.gokafka.broker.peer;

import io.gokafka.broker.state.FeatureLevel;

/**
 * Whether this broker keeps the cluster's feature level from rising by itself.
 *
 * @param isSet the setting {@code hold-feature-level}
 * @param startedEmpty whether this process has started with an empty data directory
 */
public record LevelHold(boolean isSet, boolean startedEmpty) {
    /** The default. */
    public static final LevelHold NONE = new LevelHold(false, false);

    /** A cluster that is just being founded has no earlier version to go back to, so its first level is not held. */
    public boolean holds(FeatureLevel used) {
        return isSet && !(startedEmpty && used == FeatureLevel.FOUNDING);
    }
}
