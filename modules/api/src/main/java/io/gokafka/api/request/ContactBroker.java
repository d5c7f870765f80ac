package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A member calls at the address of another member. A broker with an empty disk learns where its cluster is. A caller whose disk
 * was replaced learns from the answer that it is fenced. For brokers among themselves. A starting broker answers too.
 *
 * @param clusterId the caller's cluster
 * @param id the member that the caller expects at the address
 * @param joinAddresses where the other members take {@link JoinCluster}
 * @param caller who calls; empty for earlier versions
 * @param seen how far the caller has seen the disk of the member at the address come
 */
@Internal
public record ContactBroker(
        String clusterId,
        BrokerId id,
        List<HostPort> joinAddresses,
        Optional<BrokerId> caller,
        Optional<BrokerReport.DiskMark> seen)
        implements Request<ContactBroker.Result> {
    public ContactBroker {
        joinAddresses = List.copyOf(joinAddresses);
    }

    /** Of a caller that does not name itself. */
    public ContactBroker(String clusterId, BrokerId id, List<HostPort> joinAddresses) {
        this(clusterId, id, joinAddresses, Optional.empty(), Optional.empty());
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The answer of the broker at the address.
     *
     * @param clusterId the cluster that the broker belongs to
     * @param fenced the data directories that this cluster has replaced
     * @param report empty for earlier versions, and for a broker without a cluster
     */
    public record Result(Optional<String> clusterId, List<UUID> fenced, Optional<BrokerReport> report)
            implements Response {
        public Result {
            fenced = List.copyOf(fenced);
        }

        /** One without a report. */
        public Result(Optional<String> clusterId, List<UUID> fenced) {
            this(clusterId, fenced, Optional.empty());
        }
    }
}
