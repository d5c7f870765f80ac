package io.gokafka.client;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The producer identity and next sequence number for one partition. Epochs are counted per partition, since that is how brokers compare
 * them.
 *
 * <p>In a transaction the identity is fixed until the transaction ends.
 *
 * <p>Confined to the partition's sender thread.
 */
final class SequenceNumbers {
    private final ProducerIds ids;
    private final Supplier<Optional<UUID>> topic;
    private final boolean transactional;

    /** The IDs of the topics that have had this name, in the order first seen, so that one that reappears is still recognized as old. */
    private final List<UUID> topics = new ArrayList<>();

    private InitProducer.Result identity;
    private int nextSequence;
    private State state = State.UNPROVEN;

    private enum State {
        /** No batch has been acknowledged since the identity was created or since the last failure, so only one may be in flight. */
        UNPROVEN,
        /** Several batches may be in flight. */
        PROVEN,
        /** A batch failed permanently and left a gap, so unnumbered batches need the next epoch. */
        BROKEN
    }

    /** @param topic supplies the topic's current ID, which changes when it is re-created */
    SequenceNumbers(ProducerIds ids, Supplier<Optional<UUID>> topic, boolean transactional) {
        this.ids = ids;
        this.topic = topic;
        this.transactional = transactional;
        this.identity = ids.shared();
    }

    /** Assigns a batch its sequence number. The identity must not be broken. */
    void number(ProducerBatch batch) {
        batch.number(identity.producerId(), identity.producerEpoch(), nextSequence, currentTopic(), transactional);
        nextSequence = RecordBatch.addSequence(nextSequence, batch.count());
    }

    /** Whether a batch was numbered for a topic that has since been re-created. */
    boolean isForOldTopic(ProducerBatch batch) {
        return batch.topic() >= 0 && batch.topic() < currentTopic();
    }

    /** The index of the topic that is believed to have the name now. */
    private int currentTopic() {
        Optional<UUID> now = topic.get();
        now.filter(id -> !topics.contains(id)).ifPresent(topics::add);
        return now.map(topics::indexOf).orElse(-1);
    }

    /**
     * Moves to the next epoch, starting at sequence 0. Nothing from the old epoch may still be awaited. The broker then rejects any
     * abandoned batch that is still in transit, which could otherwise be appended out of order (KIP-360).
     */
    void renew() {
        if (transactional) {
            throw new RequestException(
                    ErrorCode.INVALID_TRANSACTION_STATE, "an earlier record was not sent: abort the transaction");
        }
        if (identity.producerEpoch() == Short.MAX_VALUE) {
            replace();
        } else {
            begin(new InitProducer.Result(identity.producerId(), (short) (identity.producerEpoch() + 1)));
        }
    }

    /** Switches to a new producer ID, because a broker has seen a later epoch of the current one. */
    void replace() {
        begin(ids.fresh());
    }

    private void begin(InitProducer.Result next) {
        identity = next;
        nextSequence = 0;
        state = State.UNPROVEN;
    }

    void acknowledged() {
        state = state == State.BROKEN ? State.BROKEN : State.PROVEN;
    }

    void failed() {
        state = state == State.BROKEN ? State.BROKEN : State.UNPROVEN;
    }

    void leftGap() {
        state = State.BROKEN;
    }

    boolean isBroken() {
        return state == State.BROKEN;
    }

    boolean isProven() {
        return state == State.PROVEN;
    }
}
