package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.state.Decision;
import java.util.List;

/**
 * The result of a decision.
 *
 * @param changes the records to append atomically
 * @param answer the response once they are committed
 * @param <T> the response type
 */
public record Outcome<T>(List<GroupRecord> changes, T answer) {
    public Outcome {
        changes = List.copyOf(changes);
    }

    public static <T> Outcome<T> unchanged(T answer) {
        return new Outcome<>(List.of(), answer);
    }

    public Decision<T> toDecision() {
        return new Decision<>(changes.stream().map(GroupRecordCodec::encode).toList(), answer);
    }
}
