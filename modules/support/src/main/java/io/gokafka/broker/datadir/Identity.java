package io.gokafka.broker.datadir;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What a broker must know before it can talk to its cluster.
 *
 * @param clusterId the cluster, with the suffix of its last recovery ({@link ClusterGeneration})
 * @param broker its own name
 * @param directory identifies its data directory
 * @param storage the storage plugin that wrote the data
 * @param storageFolder the subdirectory that belongs to the storage plugin
 * @param metadataVoters the metadata log's initial voters or, for a member, its last known voters, which a broker with empty logs contacts
 * @param peers the members' last known replication addresses
 * @param begun whether the cluster has been bootstrapped, as it has if this broker joined it or was a member, in which case the broker must
 *     not bootstrap it again even with empty logs
 */
public record Identity(
        String clusterId,
        BrokerId broker,
        UUID directory,
        String storage,
        String storageFolder,
        List<BrokerId> metadataVoters,
        Map<BrokerId, HostPort> peers,
        boolean begun) {
    /** The storage subdirectory of data that has never been converted. */
    public static final String FIRST_FOLDER = "storage";

    public Identity {
        metadataVoters = List.copyOf(metadataVoters);
        peers = Map.copyOf(peers);
    }

    /** The identity of a broker that is about to bootstrap a cluster. */
    public Identity(
            String clusterId,
            BrokerId broker,
            UUID directory,
            String storage,
            List<BrokerId> metadataVoters,
            Map<BrokerId, HostPort> peers) {
        this(clusterId, broker, directory, storage, metadataVoters, peers, false);
    }

    /** The identity of a broker whose data has never been converted. */
    public Identity(
            String clusterId,
            BrokerId broker,
            UUID directory,
            String storage,
            List<BrokerId> metadataVoters,
            Map<BrokerId, HostPort> peers,
            boolean begun) {
        this(clusterId, broker, directory, storage, FIRST_FOLDER, metadataVoters, peers, begun);
    }

    /** A copy for a member, with these peers and metadata voters. */
    public Identity asMember(Map<BrokerId, HostPort> newPeers, List<BrokerId> voters) {
        return new Identity(clusterId, broker, directory, storage, storageFolder, voters, newPeers, true);
    }

    /** A copy with a different cluster ID, after a recovery. */
    public Identity inCluster(String newId) {
        return new Identity(newId, broker, directory, storage, storageFolder, metadataVoters, peers, begun);
    }

    /** A copy for data that was converted to another storage plugin, in another subdirectory. */
    public Identity convertedTo(String newStorage, String newFolder) {
        return new Identity(clusterId, broker, directory, newStorage, newFolder, metadataVoters, peers, begun);
    }
}
