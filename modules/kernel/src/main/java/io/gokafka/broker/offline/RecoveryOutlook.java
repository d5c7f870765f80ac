package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a recovery would keep and lose, by the metadata of the broker at hand.
 *
 * @param stage whether there is something to do
 * @param survivors the brokers that form the recovered cluster
 * @param lost the members that are left out
 * @param lostRaftAddresses where the lost brokers listened for other brokers
 * @param metadataVoters the voters of the metadata before the recovery
 * @param metadataFrom the survivor whose metadata is used
 * @param metadataTime when that metadata last changed; empty when this broker cannot tell
 * @param partitions all partitions, by topic and number
 * @param damagedLogs the logs here that cannot be opened, and are set aside
 * @param unknownLogs the logs here of no known topic; the broker deletes them when it runs
 */
public record RecoveryOutlook(
        Stage stage,
        List<BrokerId> survivors,
        List<BrokerId> lost,
        Map<BrokerId, HostPort> lostRaftAddresses,
        List<BrokerId> metadataVoters,
        BrokerId metadataFrom,
        Optional<Instant> metadataTime,
        List<Partition> partitions,
        List<LogId> damagedLogs,
        List<LogId> unknownLogs) {

    /** How far the data directory is. */
    public enum Stage {
        /** The survivors lack a majority of the metadata's voters. */
        NEEDED,
        /** A recovery has begun, and must be completed. The partitions tell nothing any more. */
        INTERRUPTED,
        /** The survivors have a majority, or the same recovery is complete. */
        NOT_NEEDED
    }

    /** How much of a partition may be lost, worst first. */
    public enum Risk {
        /** No survivor has a replica. The partition begins empty, at offset 0. */
        NO_REPLICA,
        /** The best replica was being filled, or has missed a change of the leader. */
        BEHIND,
        /** The best replica is a follower's, which may lack the last acknowledged records. */
        FOLLOWER,
        /** The best replica is the last known leader's. Records are lost only if the other replicas went on without that leader. */
        LEADER,
        /** The survivors have a majority of the replicas, and with that majority every acknowledged record. */
        NONE
    }

    /**
     * One partition after the recovery.
     *
     * @param leader the survivor whose replica is used
     * @param endOffset the offset of the next record
     */
    public record Partition(TopicPartition name, BrokerId leader, long endOffset, Risk risk) {}

    public RecoveryOutlook {
        survivors = List.copyOf(survivors);
        lost = List.copyOf(lost);
        lostRaftAddresses = Map.copyOf(lostRaftAddresses);
        metadataVoters = List.copyOf(metadataVoters);
        partitions = List.copyOf(partitions);
        damagedLogs = List.copyOf(damagedLogs);
        unknownLogs = List.copyOf(unknownLogs);
    }
}
