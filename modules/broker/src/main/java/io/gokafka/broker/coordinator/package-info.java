/**
 * The hosting of coordinators, as Kafka's {@code CoordinatorRuntime}. A coordinator keeps its state in an internal topic. Each key belongs to one
 * partition of that topic, and the leader of the partition answers the requests about the key.
 *
 * <p>To add a kind of coordinator:
 *
 * <ol>
 *   <li>Write its {@link io.gokafka.broker.state.ReplicatedState}: the records, and what replaying them does.
 *   <li>Write its {@link io.gokafka.broker.coordinator.Coordinator}, with a method for each request.
 *   <li>Describe both in a {@link io.gokafka.broker.coordinator.CoordinatorType}.
 *   <li>Make one {@link io.gokafka.broker.coordinator.CoordinatorRuntime} for the broker. The runtime opens the partitions, finds the coordinator
 *       of a key, and ticks.
 * </ol>
 *
 * <p>This package knows no particular coordinator.
 */
@NullMarked
package io.gokafka.broker.coordinator;

import org.jspecify.annotations.NullMarked;
