package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicNames;
import io.gokafka.api.access.Rights;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.CoordinatorType;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.feature.group.config.GroupOverrides;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.state.FeatureLevel;
import java.util.function.Supplier;

/**
 * What group coordinators need from their broker.
 *
 * @param settings the broker's group settings
 * @param overrides the per-group settings
 * @param topics the cluster's topics
 * @param clock the time
 * @param level the cluster's feature level
 * @param transactions queries transaction coordinators
 * @param timeouts logs and counts the members that time out
 * @param rights decides which topics a member's pattern matches
 */
public record GroupServices(
        GroupSettings settings,
        GroupOverrides overrides,
        TopicView topics,
        CoordinatorClock clock,
        Supplier<FeatureLevel> level,
        TransactionCheck transactions,
        MemberTimeouts timeouts,
        Rights rights) {
    /** The group coordinator, for a {@link CoordinatorRuntime}. */
    public CoordinatorType<GroupsState, GroupCoordinator> coordinatorType(StateBudget budget) {
        return new CoordinatorType<>(
                "groups",
                "group",
                TopicNames.CONSUMER_OFFSETS,
                GroupCoordinator.class,
                clock.wall(),
                () -> new GroupsState(budget),
                context -> new GroupCoordinator(
                        context.operations(),
                        topics,
                        settings,
                        overrides,
                        clock,
                        new Transactions(context.partition(), transactions, level),
                        timeouts,
                        rights));
    }
}
