package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What several brokers have said of the voters of all partitions. A partition's leader knows its voters. Without a leader, each replica
 * knows the voters of its own log. A broker that names another leader says nothing of the voters.
 *
 * <p>Not thread-safe.
 */
final class VoterViews {

    private record Said(PartitionKey partition, BrokerId broker) {}

    private final Set<BrokerId> voters = new HashSet<>();
    private final Set<PartitionKey> toldByLeader = new HashSet<>();

    /** The brokers that know of no leader of a partition. */
    private final Set<Said> leaderless = new HashSet<>();

    /** The brokers that others have named as the leader of a partition. */
    private final Set<Said> named = new HashSet<>();

    /** Adds the answer of a broker. */
    void add(BrokerId asked, List<Metadata.Topic> topics) {
        for (Metadata.Topic topic : topics) {
            for (Metadata.Partition partition : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.id(), partition.partition());
                if (partition.leader().isEmpty()) {
                    leaderless.add(new Said(key, asked));
                    voters.addAll(partition.replicas());
                } else if (partition.leader().get().equals(asked)) {
                    toldByLeader.add(key);
                    voters.addAll(partition.replicas());
                } else {
                    named.add(new Said(key, partition.leader().get()));
                }
            }
        }
    }

    /** Whether a broker votes in a partition, or the answer of a partition's leader is missing. */
    boolean mayVote(BrokerId broker) {
        return voters.contains(broker)
                || named.stream()
                        .anyMatch(leader -> !toldByLeader.contains(leader.partition) && !leaderless.contains(leader));
    }
}
