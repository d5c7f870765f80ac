package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.UUID;

/**
 * Makes a transaction coordinator pause commits for a few seconds, or resume them. Inter-broker only.
 *
 * @param partition a partition of {@code __transaction_state} that the responding broker leads
 * @param id identifies the hold
 * @param releases whether to release the hold
 */
public record HoldCommits(int partition, UUID id, boolean releases) implements InternalRequest<HoldCommits.Result> {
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
    public record Result(long term, long commits) implements InternalResponse {}
}
