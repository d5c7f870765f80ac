package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.UUID;

/**
 * Has a coordinator of transactions hold commits back for a few seconds, or end that. Only brokers may ask.
 *
 * @param partition of {@code __transaction_state}, which the answering broker leads
 * @param id names the hold
 * @param releases whether the hold ends
 */
@Internal
public record HoldCommits(int partition, UUID id, boolean releases) implements Request<HoldCommits.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * Confirmed state. No transaction was committed between two equal answers. After a hold, all earlier commits have their markers.
     *
     * @param term in which the coordinator leads
     * @param commits counts the decisions to commit
     */
    public record Result(long term, long commits) implements Response {}
}
