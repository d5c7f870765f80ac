package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A member calls at the address of a member that it misses. A broker with an empty disk learns where its cluster is. A caller whose disk
 * was replaced learns from the answer that it is fenced. For brokers among themselves. A starting broker answers too.
 *
 * @param clusterId the caller's cluster
 * @param id the member that the caller expects at the address
 * @param joinAddresses where the other members take {@link JoinCluster}
 */
public record ContactBroker(String clusterId, BrokerId id, List<HostPort> joinAddresses)
        implements Request<ContactBroker.Result> {
    public ContactBroker {
        joinAddresses = List.copyOf(joinAddresses);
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
     */
    public record Result(Optional<String> clusterId, List<UUID> fenced) implements Response {
        public Result {
            fenced = List.copyOf(fenced);
        }
    }
}
