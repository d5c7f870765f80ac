package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import io.gokafka.api.request.ShareState;
import java.util.List;

/**
 * Reads the stored states of a share group. Inter-broker only.
 *
 * @param group the share group
 */
public record ListShareStates(String group) implements InternalRequest<ListShareStates.Result> {
    /** The leader of the group's partition of {@code __share_group_state}. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The states, in no particular order. */
    public record Result(List<ShareState> states) implements InternalResponse {
        public Result {
            states = List.copyOf(states);
        }
    }
}
