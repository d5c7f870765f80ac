package io.gokafka.common.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.BrokerReport;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Sent by one member to another member's address. From it, a broker with an empty disk learns where its cluster is, and from the response,
 * a caller whose disk was replaced learns that it is fenced. Inter-broker only; a broker responds even while it is starting.
 *
 * @param clusterId the caller's cluster
 * @param id the member that the caller expects at the address
 * @param joinAddresses where the other members accept {@link JoinCluster}
 * @param caller the calling broker, if it identifies itself
 * @param seen the latest mark of that member's disk that the caller has seen
 */
public record ContactBroker(
        String clusterId,
        BrokerId id,
        List<HostPort> joinAddresses,
        Optional<BrokerId> caller,
        Optional<BrokerReport.DiskMark> seen)
        implements InternalRequest<ContactBroker.Result> {
    public ContactBroker {
        joinAddresses = List.copyOf(joinAddresses);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The response of the broker at that address.
     *
     * @param clusterId the cluster that the broker belongs to
     * @param fenced the data directories that this cluster has replaced
     * @param report empty for a broker without a cluster
     */
    public record Result(Optional<String> clusterId, List<UUID> fenced, Optional<BrokerReport> report)
            implements InternalResponse {
        public Result {
            fenced = List.copyOf(fenced);
        }
    }
}
