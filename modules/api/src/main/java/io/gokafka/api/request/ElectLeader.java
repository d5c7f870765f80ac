package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Makes a partition's preferred (first) replica its leader, or recovers a partition that has permanently lost a majority of its replicas.
 *
 * @param topic the topic
 * @param partition the partition
 * @param unclean whether to elect the best remaining replica even though it may lack acknowledged records; for partitions that have no
 *     leader and cannot elect one
 * @param needed the brokers whose replicas must first have reported their logs. Set only when the metadata leader, which has a majority of
 *     the cluster behind it, forwards the request to the intended leader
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

    /** Elects the preferred replica or, if {@code unclean}, the best remaining one. */
    public ElectLeader(String topic, int partition, boolean unclean) {
        this(topic, partition, unclean, Optional.empty());
    }

    /** Any broker; with {@link #needed}, the broker that the sender has chosen as the new leader. */
    @Override
    public Destination destination() {
        return needed.isPresent() ? new Destination.ChosenBroker() : new Destination.AnyBroker();
    }

    /**
     * The replica was elected. Otherwise the request fails with {@code ELECTION_NOT_NEEDED} if it was already the leader (or, for an
     * unclean election, if there is any leader), or with {@code PREFERRED_LEADER_NOT_AVAILABLE} if it cannot lead.
     */
    public record Result() implements Response {}
}
