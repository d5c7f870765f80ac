/**
 * The hosting of coordinators, as Kafka's {@code CoordinatorRuntime}. A coordinator keeps its state in an internal topic. Each key belongs to one
 * partition of that topic, and the leader of the partition answers the requests about the key.
 *
 * <p>To add a kind of coordinator:
 *
 * <ol>
 *   <li>Write the {@link io.gokafka.broker.state.ReplicatedState} of one partition: the records, and what replaying them does.
 *   <li>Write the {@link io.gokafka.broker.coordinator.Coordinator}, with a method for each request. A change is a function from the state to a
 *       {@link io.gokafka.broker.coordinator.CoordinatorResult}, which a {@link io.gokafka.broker.coordinator.Decider} carries out. A query uses
 *       {@link io.gokafka.broker.state.StateOperations#readConfirmed}. Both go through {@link io.gokafka.broker.coordinator.CoordinatorErrors}.
 *       Periodic work is a {@link io.gokafka.broker.coordinator.LeaderTask}.
 *   <li>Describe the state and the coordinator in a {@link io.gokafka.broker.coordinator.CoordinatorType}.
 *   <li>In the feature, call {@link io.gokafka.broker.coordinator.CoordinatorInstallation#install}. The feature's request handlers find their
 *       coordinators through the {@link io.gokafka.broker.coordinator.CoordinatorRuntime} that the call returns.
 * </ol>
 *
 * <p>{@code Counters}, among the tests of this package, is a whole coordinator in under 100 lines.
 *
 * <p>This package knows no particular coordinator.
 */
@NullMarked
package io.gokafka.broker.coordinator;

import org.jspecify.annotations.NullMarked;
