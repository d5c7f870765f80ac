package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import io.gokafka.api.request.ShareState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Records a partition leader's term in a share group's state, and returns the state. Inter-broker only. Fails with {@code FENCED_TERM} when
 * a newer leader has opened the state.
 *
 * @param term the leader's term; 0 only creates the state, without a leader
 * @param startOffset if present, a missing state is created with this start offset
 */
public record OpenShareState(ShareState.Key key, long term, OptionalLong startOffset)
        implements InternalRequest<OpenShareState.Result> {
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
    public record Result(Optional<ShareState> state) implements InternalResponse {}
}
