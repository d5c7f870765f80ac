package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Makes a transaction coordinator pause commits for a few seconds, or resume them. Inter-broker only.
 *
 * @param partition a partition of {@code __transaction_state} that the responding broker leads
 * @param id identifies the hold
 * @param releases whether to release the hold
 */
@Internal
public record HoldCommits(int partition, UUID id, boolean releases) implements Request<HoldCommits.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The confirmed state. If two responses are equal, no transaction was committed between them. Once commits are paused, all earlier ones
     * have their markers.
     *
     * @param term the coordinator's term
     * @param commits the number of commit decisions so far
     */
    public record Result(long term, long commits) implements Response {}
}
