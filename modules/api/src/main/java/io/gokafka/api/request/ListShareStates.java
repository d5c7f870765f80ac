package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;

/**
 * Reads the stored states of a share group. Inter-broker only.
 *
 * @param group the share group
 */
@Internal
public record ListShareStates(String group) implements Request<ListShareStates.Result> {
    /** The leader of the group's partition of {@code __share_group_state}. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The states, in no particular order. */
    public record Result(List<ShareState> states) implements Response {
        public Result {
            states = List.copyOf(states);
        }
    }
}
