package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Makes the preferred replica of a partition, the first of its replicas, its leader; or lets a partition go on that has lost a majority of
 * its replicas for good.
 *
 * @param topic the topic
 * @param partition its number
 * @param unclean whether the best replica that is left shall lead, though it may lack what was acknowledged: for partitions that have no leader and
 *     cannot elect one
 * @param needed between brokers, from the leader of the metadata, which has a majority of the cluster, to the one that shall lead: whose
 *     replicas must have told before what they have
 */
public record ElectLeader(String topic, int partition, boolean unclean, Optional<List<BrokerId>> needed)
        implements Request<ElectLeader.Result> {
    public ElectLeader {
        needed = needed.map(List::copyOf);
    }

    /** Elects the preferred replica. */
    public ElectLeader(String topic, int partition) {
        this(topic, partition, false);
    }

    /** Elects the preferred replica, or the best that is left. */
    public ElectLeader(String topic, int partition, boolean unclean) {
        this(topic, partition, unclean, Optional.empty());
    }

    /** Any broker; with {@link #needed}, the broker that the sender has chosen as the new leader. */
    @Override
    public Destination destination() {
        return needed.isPresent() ? new Destination.ChosenBroker() : new Destination.AnyBroker();
    }

    /**
     * It leads. It fails with {@code ELECTION_NOT_NEEDED} when it did so before, or, if unclean, when there is a leader; with {@code
     * PREFERRED_LEADER_NOT_AVAILABLE} when it cannot.
     */
    public record Result() implements Response {}
}
