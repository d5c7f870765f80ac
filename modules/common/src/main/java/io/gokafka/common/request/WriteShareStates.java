package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import io.gokafka.api.request.ShareState;
import java.util.List;

/**
 * Merges changes into the stored states of share groups. Inter-broker only. The requests are idempotent, and their order does not affect
 * the result.
 *
 * @param writes at least one write, all for groups in the same partition of {@code __share_group_state}
 */
public record WriteShareStates(List<Write> writes) implements InternalRequest<WriteShareStates.Result> {
    public WriteShareStates {
        writes = List.copyOf(writes);
    }

    /** The leader of that partition. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The changes to one state; see {@link ShareState}.
     *
     * @param ranges if empty, the write only checks the epoch and the term
     */
    public record Write(
            ShareState.Key key,
            long epoch,
            long term,
            List<ShareState.Range> ranges,
            long retried,
            long dead,
            long dropped,
            long expired) {

        public Write {
            ranges = List.copyOf(ranges);
        }
    }

    /** The outcome of a write. */
    public enum Outcome {
        /** The write is durable on a majority of replicas. */
        STORED,
        /** A newer leader has opened the state. The write may have been stored before that. */
        FENCED_TERM,
        /** The state was reset or deleted. */
        FENCED_EPOCH
    }

    /**
     * The outcomes.
     *
     * @param outcomes in the order of the writes
     */
    public record Result(List<Outcome> outcomes) implements InternalResponse {
        public Result {
            outcomes = List.copyOf(outcomes);
        }
    }
}
