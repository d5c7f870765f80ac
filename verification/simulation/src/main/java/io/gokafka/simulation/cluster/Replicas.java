package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.storage.Vote;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks at the replicas of all running brokers, without a request. */
final class Replicas {
    private static final int SAFE_VOTERS = 3;

    private final Map<LogId, Map<BrokerId, SimulatedConsensus.ReplicaStatus>> groups = new TreeMap<>();

    private final int minVoters;

    Replicas(Cluster cluster) {
        minVoters = cluster.scenario().internalReplicas();
        for (BrokerProcess broker : cluster.running()) {
            broker.consensus.ifPresent(consensus -> consensus
                    .replicas()
                    .forEach((id, replica) -> groups.computeIfAbsent(id, _ -> new LinkedHashMap<>())
                            .put(broker.machine().id(), replica)));
        }
    }

    /** The voters of each partition of a coordinator that a broker leads. */
    List<List<BrokerId>> ofCoordinatorsAt(BrokerId broker) {
        return groups.entrySet().stream()
                .filter(group ->
                        group.getKey().value().matches("__(consumer_offsets|transaction_state|share_group_state).*"))
                .flatMap(group -> Stream.ofNullable(group.getValue().get(broker)))
                .map(SimulatedConsensus.ReplicaStatus::status)
                .filter(GroupStatus::isLeader)
                .map(GroupStatus::voters)
                .toList();
    }

    /** The groups that a broker leads. */
    List<LogId> ledBy(BrokerId broker) {
        return groups.entrySet().stream()
                .filter(group -> Stream.ofNullable(group.getValue().get(broker))
                        .anyMatch(replica -> replica.status().isLeader()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A group in which two replicas call themselves the leader. */
    Optional<LogId> ledTwice() {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().values().stream()
                                .filter(replica -> replica.status().isLeader())
                                .count()
                        > 1)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether each group has three voters or more by the view of each of its replicas, and each voter runs and has a vote on its disk. The coordinators' topics count before they exist. */
    boolean surviveALostDisk() {
        return minVoters >= SAFE_VOTERS
                && groups.values().stream()
                        .allMatch(replicas -> replicas.values().stream().allMatch(replica -> {
                            List<BrokerId> voters = replica.status().voters();
                            return voters.size() >= SAFE_VOTERS
                                    && voters.stream().allMatch(voter -> hasVoted(replicas.get(voter)));
                        }));
    }

    /** The voters of a topic's first partition by its leader of the latest term, that leader first. Empty without a leader. */
    List<BrokerId> leaderFirst(String topic) {
        return groups.entrySet().stream()
                .filter(group -> group.getKey().value().startsWith(topic + "-0."))
                .flatMap(group -> group.getValue().values().stream())
                .map(SimulatedConsensus.ReplicaStatus::status)
                .filter(GroupStatus::isLeader)
                .max(Comparator.comparingLong(status -> status.role().term()))
                .stream()
                .flatMap(status -> Stream.concat(status.role().leader().stream(), status.voters().stream()))
                .distinct()
                .toList();
    }

    private static boolean hasVoted(SimulatedConsensus.@Nullable ReplicaStatus replica) {
        Vote vote = replica == null ? Vote.NONE : replica.store().votes().load();
        return !vote.equals(Vote.NONE) && !vote.isInDoubt();
    }

    /** A group whose voters do not all have the leader's log, or that has too few voters. */
    Optional<String> unevenGroup() {
        return groups.entrySet().stream()
                .filter(group -> !isEven(group.getValue()))
                .map(group -> group.getKey() + " "
                        + group.getValue().entrySet().stream()
                                .map(e -> e.getKey() + ": " + e.getValue().status())
                                .toList())
                .findFirst();
    }

    private boolean isEven(Map<BrokerId, SimulatedConsensus.ReplicaStatus> replicas) {
        return replicas.values().stream()
                .map(SimulatedConsensus.ReplicaStatus::status)
                .filter(GroupStatus::isLeader)
                .anyMatch(leader -> leader.voters().size() >= minVoters
                        && replicas.keySet().containsAll(leader.voters())
                        && leader.voters().stream()
                                .map(replicas::get)
                                .allMatch(voter -> voter.status().commitIndex() == leader.commitIndex()
                                        && voter.status().highWatermark() == leader.highWatermark()));
    }
}
