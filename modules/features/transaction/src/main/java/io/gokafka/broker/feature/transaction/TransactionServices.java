package io.gokafka.broker.feature.transaction;

import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.CoordinatorType;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.coordinator.TopicView;
import java.util.function.LongPredicate;

/**
 * What coordinators of transactions need of their broker.
 *
 * @param settings how transactions are coordinated
 * @param topics the cluster's topics
 * @param clock the time
 * @param markers tells partitions that transactions have ended
 * @param isFromBeforeRecovery whether a producer id was given out before the cluster's last recovery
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
