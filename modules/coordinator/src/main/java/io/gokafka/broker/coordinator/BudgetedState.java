package io.gokafka.broker.coordinator;

import io.gokafka.broker.state.ReplicatedState;

/** A coordinator's state that counts its memory in a {@link StateBudget}. */
public interface BudgetedState extends ReplicatedState {
    /** The partition's share of the budget, for any thread. The {@link CoordinatorPartition} closes the share. */
    StateBudget.Share memory();
}
