package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster as this broker sees it at one moment.
 *
 * @param members all brokers of the cluster
 * @param reachable the members that this broker reaches, itself included
 * @param stopping the members that have announced a clean shutdown
 * @param metadataLeader the leader of the metadata, if this broker knows and reaches one
 * @param metadataVoters the brokers that vote on the metadata
 */
record Observation(
        List<BrokerId> members,
        Set<BrokerId> reachable,
        Set<BrokerId> stopping,
        Optional<BrokerId> metadataLeader,
        List<BrokerId> metadataVoters,
        PartitionCensus.Result partitions) {}
