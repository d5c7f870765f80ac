package io.gokafka.broker.coordinator;

import io.gokafka.broker.state.ReplicatedState;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A kind of coordinator: all that the hosting knows of it.
 *
 * @param name what is coordinated, in the plural; for messages and the names of threads
 * @param keyName what a key names, in the singular; for messages
 * @param topic the internal topic that holds the state
 * @param coordinatorClass the class of the coordinators
 * @param clock gives records their timestamps
 * @param newState makes the empty state of one partition
 * @param newCoordinator makes the coordinator of one partition, before the replica takes part in its Raft group
 * @param <S> the replicated state of one partition
 * @param <C> the coordinator of one partition
 */
public record CoordinatorType<S extends ReplicatedState, C extends Coordinator>(
        String name,
        String keyName,
        String topic,
        Class<C> coordinatorClass,
        InstantSource clock,
        Supplier<S> newState,
        Function<CoordinatorContext<S>, C> newCoordinator) {}
