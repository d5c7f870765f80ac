package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which replicas a partition's description names. Pure.
 *
 * @param replicas the preferred leader first
 * @param filled the replicas that have caught up once, and so may be in sync
 */
record ReplicaLists(List<BrokerId> replicas, List<BrokerId> filled) {
    /**
     * The replicas that the partition counts on now. Brokers decide by these replicas, and a move between working brokers makes none of them missing.
     *
     * @param own the status of this broker's replica
     * @param reported the voters that the leader of a moving partition has reported
     */
    static ReplicaLists current(
            Placement placement,
            Optional<GroupStatus> own,
            Optional<BrokerId> leader,
            Optional<List<BrokerId>> reported) {
        // Without a leader as well: the voters may not yet be the replicas that the metadata wants.
        if (own.isPresent() && (own.get().isLeader() || leader.isEmpty())) {
            return new ReplicaLists(own.get().voters(), own.get().voters());
        }
        if (!placement.isMoving()) {
            return new ReplicaLists(placement.replicas(), placement.replicas());
        }
        List<BrokerId> voters = with(reported.orElse(placement.from()), leader);
        return new ReplicaLists(leader.isPresent() ? voters : placement.replicas(), voters);
    }

    /** Old and new replicas, in Kafka's order. Tools take a move for finished when only the wanted replicas are left, and all are in sync. */
    ReplicaLists forClients(Placement placement, Optional<BrokerId> leader) {
        List<BrokerId> all = placement.isMoving()
                ? union(union(placement.replicas(), placement.from()), replicas)
                : union(placement.replicas(), replicas);
        return new ReplicaLists(with(all, leader), with(filled, leader));
    }

    private static List<BrokerId> with(List<BrokerId> brokers, Optional<BrokerId> leader) {
        return leader.isEmpty() || brokers.contains(leader.get()) ? brokers : union(brokers, List.of(leader.get()));
    }

    private static List<BrokerId> union(List<BrokerId> first, List<BrokerId> second) {
        return first.equals(second)
                ? first
                : Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
