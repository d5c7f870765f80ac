package io.gokafka.broker.state;

import java.util.List;

/**
 * The result of an operation: records to append, and the answer to give once they are committed and replayed. An operation that is
 * refused throws {@link io.gokafka.api.request.RequestException} instead, and changes nothing.
 *
 * @param records the changes, appended as one batch: all of them or none; empty when nothing changes
 * @param answer the answer
 * @param needsConfirmation whether an answer without records waits until a majority has confirmed the leader
 * @param <T> the type of the answer
 */
public record Decision<T>(List<StateRecord> records, T answer, boolean needsConfirmation) {

    public Decision {
        records = List.copyOf(records);
    }

    /** A decision that only the current leader answers. */
    public Decision(List<StateRecord> records, T answer) {
        this(records, answer, true);
    }

    /** An answer without a change. */
    public static <T> Decision<T> unchanged(T answer) {
        return new Decision<>(List.of(), answer);
    }

    /**
     * The same decision; without records it is answered at once, possibly by a leader that has been replaced. Only for answers that do no
     * harm when they are out of date.
     */
    public Decision<T> unconfirmed() {
        return new Decision<>(records, answer, false);
    }
}
