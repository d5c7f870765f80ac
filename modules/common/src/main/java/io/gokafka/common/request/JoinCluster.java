package io.gokafka.common.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.Copies;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Adds a broker to the cluster, or updates its addresses.
 *
 * @param id the joining broker
 * @param directory identifies its data directory. A new, empty directory replaces that of a stopped member with the same ID; any other
 *     directory is rejected
 * @param endpoints its advertised addresses, by name
 * @param clusterId the cluster that the data directory already belongs to, if any
 * @param featureLevel the newest version of {@link Feature#LEVEL} that the broker supports; a cluster that uses a newer one rejects it
 * @param rack its rack
 * @param consensus the name of its consensus plugin; a cluster that uses a different one rejects a new data directory
 */
public record JoinCluster(
        BrokerId id,
        UUID directory,
        Map<String, HostPort> endpoints,
        Optional<String> clusterId,
        int featureLevel,
        Optional<String> rack,
        Optional<String> consensus)
        implements InternalRequest<JoinCluster.Result> {
    public JoinCluster {
        endpoints = Copies.of(endpoints);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The broker is a member.
     *
     * @param clusterId the cluster
     * @param brokers all members, including the new one
     * @param metadataVoters the current voters of the metadata log, from which to get the metadata
     * @param metadataIndex the metadata log's commit index, starting at 1, when the broker joined; a broker that has applied less has not
     *     yet seen everything that happened before
     * @param defaultStorage the storage plugin for a new data directory whose broker configures none
     */
    public record Result(
            String clusterId,
            List<BrokerInfo> brokers,
            List<BrokerId> metadataVoters,
            long metadataIndex,
            Optional<String> defaultStorage)
            implements InternalResponse {
        public Result {
            brokers = List.copyOf(brokers);
            metadataVoters = List.copyOf(metadataVoters);
        }
    }
}
