package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes a broker a member of the cluster, or brings its addresses up to date.
 *
 * @param id the broker that joins
 * @param directory identifies its data directory. A new, empty directory replaces the directory of a stopped member with the same id;
 *     any other directory is refused
 * @param endpoints its advertised addresses, by name
 * @param clusterId the cluster that the data directory belongs to, if it does already
 * @param featureLevel the newest version of {@link Feature#LEVEL} that the broker knows: a cluster that uses a newer one refuses it
 * @param rack where it stands; a cluster with brokers that know no racks leaves it out
 * @param consensus the name of its consensus plugin; a cluster with another one refuses a new data directory. Empty for earlier versions
 */
@Internal
public record JoinCluster(
        BrokerId id,
        UUID directory,
        Map<String, HostPort> endpoints,
        Optional<String> clusterId,
        int featureLevel,
        Optional<String> rack,
        Optional<String> consensus)
        implements Request<JoinCluster.Result> {
    public JoinCluster {
        endpoints = Copies.of(endpoints);
    }

    /** Of a broker that does not name its consensus. */
    public JoinCluster(
            BrokerId id,
            UUID directory,
            Map<String, HostPort> endpoints,
            Optional<String> clusterId,
            int featureLevel,
            Optional<String> rack) {
        this(id, directory, endpoints, clusterId, featureLevel, rack, Optional.empty());
    }

    /** Of a broker without a rack. */
    public JoinCluster(
            BrokerId id,
            UUID directory,
            Map<String, HostPort> endpoints,
            Optional<String> clusterId,
            int featureLevel) {
        this(id, directory, endpoints, clusterId, featureLevel, Optional.empty());
    }

    /** Of a broker that knows no features. */
    public JoinCluster(BrokerId id, UUID directory, Map<String, HostPort> endpoints, Optional<String> clusterId) {
        this(id, directory, endpoints, clusterId, 0);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * It is a member.
     *
     * @param clusterId the cluster
     * @param brokers all its members, the new one included
     * @param metadataVoters the replicas that vote in the group of the cluster's metadata now: whom to ask for it
     * @param metadataIndex index in that group's log, from 1, up to which it was committed when the broker had joined: who has less of it
     *     does not know all that has happened before
     * @param defaultStorage the storage plugin for a new data directory whose broker sets none. Empty for earlier versions, where that plugin is
     *     {@code file}
     */
    public record Result(
            String clusterId,
            List<BrokerInfo> brokers,
            List<BrokerId> metadataVoters,
            long metadataIndex,
            Optional<String> defaultStorage)
            implements Response {
        public Result {
            brokers = List.copyOf(brokers);
            metadataVoters = List.copyOf(metadataVoters);
        }

        /** Of a cluster that does not name its default storage. */
        public Result(String clusterId, List<BrokerInfo> brokers, List<BrokerId> metadataVoters, long metadataIndex) {
            this(clusterId, brokers, metadataVoters, metadataIndex, Optional.empty());
        }
    }
}
