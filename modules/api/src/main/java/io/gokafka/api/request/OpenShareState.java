package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stores the term of a partition's leader in a share group's state, and reads the state. Only brokers may ask. Fails with {@code FENCED_TERM} when
 * a newer leader has opened the state.
 *
 * @param term 0 only creates a state, for no leader
 * @param startOffset creates a state that does not exist
 */
@Internal
public record OpenShareState(ShareState.Key key, long term, OptionalLong startOffset)
        implements Request<OpenShareState.Result> {
    /** The leader of the group's partition of {@code __share_group_state}. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The state.
     *
     * @param state empty when there is none
     */
    public record Result(Optional<ShareState> state) implements Response {}
}
