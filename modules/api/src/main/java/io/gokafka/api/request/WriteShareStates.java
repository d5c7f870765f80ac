package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;

/**
 * Merges changes into the stored states of share groups. Only brokers may ask. Repeating the request, or changing the order of requests, does not
 * change the result.
 *
 * @param writes of groups in one partition of {@code __share_group_state}; at least one
 */
@Internal
public record WriteShareStates(List<Write> writes) implements Request<WriteShareStates.Result> {
    public WriteShareStates {
        writes = List.copyOf(writes);
    }

    /** The leader of that partition. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The changes of one state; see {@link ShareState}.
     *
     * @param ranges without any, the write only checks the epoch and the term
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
        /** Without dropped or expired records. */
        public Write(
                ShareState.Key key, long epoch, long term, List<ShareState.Range> ranges, long retried, long dead) {
            this(key, epoch, term, ranges, retried, dead, 0, 0);
        }

        public Write {
            ranges = List.copyOf(ranges);
        }
    }

    /** What became of a write. */
    public enum Outcome {
        /** The write is on a majority's disks. */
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
    public record Result(List<Outcome> outcomes) implements Response {
        public Result {
            outcomes = List.copyOf(outcomes);
        }
    }
}
