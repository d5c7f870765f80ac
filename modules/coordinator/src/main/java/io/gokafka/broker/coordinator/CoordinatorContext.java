package io.gokafka.broker.coordinator;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateOperations;
import java.util.function.LongSupplier;

/**
 * What a {@link Coordinator} gets from its replica. Safe for use by several threads.
 *
 * @param partition the partition of the internal topic
 * @param operations reads and changes the partition's state
 * @param leaderTerm the term in which the replica leads; 0 when the replica does not lead or is closed. No majority has confirmed the value
 * @param <S> the state
 */
public record CoordinatorContext<S extends ReplicatedState>(
        TopicPartition partition, StateOperations<S> operations, LongSupplier leaderTerm) {}
