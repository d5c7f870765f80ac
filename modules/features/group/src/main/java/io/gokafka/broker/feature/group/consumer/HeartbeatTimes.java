package io.gokafka.broker.feature.group.consumer;

import io.gokafka.broker.feature.group.config.GroupConfig;
import io.gokafka.broker.feature.group.config.GroupOverrides;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.state.Group;
import java.time.Duration;

/**
 * The session timeout and heartbeat interval for a group's members. A group's own settings override the broker's.
 *
 * <p>Threading: thread-safe.
 */
public record HeartbeatTimes(GroupOverrides overrides, GroupSettings settings) {
    private static final Duration ROUND = Duration.ofMillis(500);

    /** Caps a large group at 1,000 heartbeats per second, so that it does not monopolize its coordinator. */
    private static final Duration INTERVAL_PER_MEMBER = Duration.ofMillis(1);

    public Duration sessionTimeout(String group) {
        return GroupConfig.session(overrides.configsOf(group)).orElse(settings.sessionTimeout());
    }

    public Duration heartbeatInterval(String group) {
        return GroupConfig.heartbeat(overrides.configsOf(group)).orElse(settings.heartbeatInterval());
    }

    /** Members send heartbeats more often during a rebalance, because each round takes one interval. */
    public Duration rebalanceInterval(Group group) {
        Duration usual = heartbeatInterval(group.name());
        Duration soon = shorter(usual.dividedBy(4), ROUND);
        Duration bearable = INTERVAL_PER_MEMBER.multipliedBy(group.members().size());
        return shorter(usual, soon.compareTo(bearable) > 0 ? soon : bearable);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
