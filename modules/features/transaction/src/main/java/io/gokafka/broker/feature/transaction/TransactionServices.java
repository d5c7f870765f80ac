package io.gokafka.broker.feature.transaction;

import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.CoordinatorType;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.coordinator.TopicView;
import java.util.function.LongPredicate;

/**
 * What transaction coordinators need from their broker.
 *
 * @param settings the broker's transaction settings
 * @param topics the cluster's topics
 * @param clock the time
 * @param markers sends transaction markers
 * @param isFromBeforeRecovery whether a producer ID was issued before the cluster's last recovery
 */
public record TransactionServices(
        TransactionSettings settings,
        TopicView topics,
        CoordinatorClock clock,
        MarkerSender markers,
        LongPredicate isFromBeforeRecovery) {
    /** The transaction coordinator, for a {@link CoordinatorRuntime}. */
    public CoordinatorType<TransactionsState, TransactionCoordinator> coordinatorType(StateBudget budget) {
        return new CoordinatorType<>(
                "transactions",
                "producer",
                TransactionsState.TOPIC,
                TransactionCoordinator.class,
                clock.wall(),
                () -> new TransactionsState(budget),
                context -> new TransactionCoordinator(context.operations(), this, context.leaderTerm()));
    }
}
