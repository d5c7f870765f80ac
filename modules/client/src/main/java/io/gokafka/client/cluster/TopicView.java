package io.gokafka.client.cluster;

import io.gokafka.api.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A topic's cached metadata. Immutable.
 *
 * @param name its name
 * @param id distinguishes it from an earlier topic with the same name
 * @param leaders by partition; empty if unknown
 * @param replicas by partition, the addresses of the reachable replicas according to the latest metadata
 * @param maxBatchBytes the topic's own limit on the batch size; {@link Integer#MAX_VALUE} if it uses the broker's
 * @param loadedAt the {@link System#nanoTime} when metadata last included it
 */
public record TopicView(
        String name,
        UUID id,
        List<Optional<Leader>> leaders,
        List<List<HostPort>> replicas,
        int maxBatchBytes,
        long loadedAt) {
    public TopicView {
        leaders = List.copyOf(leaders);
        replicas = List.copyOf(replicas);
    }

    /** The number of partitions. */
    public int partitions() {
        return leaders.size();
    }

    /** The leader of a partition, if the partition exists and its leader is known. */
    public Optional<Leader> leader(int partition) {
        return partition >= 0 && partition < leaders.size() ? leaders.get(partition) : Optional.empty();
    }

    /** A partition's reachable replicas; empty if it does not exist. */
    public List<HostPort> replicas(int partition) {
        return partition >= 0 && partition < replicas.size() ? replicas.get(partition) : List.of();
    }

    TopicView withLeader(int partition, Optional<Leader> leader) {
        List<Optional<Leader>> changed = new ArrayList<>(leaders);
        changed.set(partition, leader);
        return new TopicView(name, id, changed, replicas, maxBatchBytes, loadedAt);
    }
}
