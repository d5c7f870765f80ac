package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.state.Decision;
import java.util.List;

/**
 * The result of a decision.
 *
 * @param changes the records to append atomically
 * @param response the response once they are committed
 * @param <T> the response type
 */
public record Outcome<T>(List<GroupRecord> changes, T response) {
    public Outcome {
        changes = List.copyOf(changes);
    }

    public static <T> Outcome<T> unchanged(T response) {
        return new Outcome<>(List.of(), response);
    }

    public Decision<T> toDecision() {
        return new Decision<>(changes.stream().map(GroupRecordCodec::encode).toList(), response);
    }
}
