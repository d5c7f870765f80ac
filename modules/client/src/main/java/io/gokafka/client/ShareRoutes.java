package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Failure;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.client.cluster.Leader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses the broker to fetch each of a member's partitions from. A partition that has failed is skipped for a while. Not thread-safe. */
final class ShareRoutes {
    /** @param until a {@link System#nanoTime} */
    private record Pause(int failures, long until) {}

    private final Cluster cluster;
    private final Backoff backoff;
    private final Map<TopicPartition, Pause> pauses = new HashMap<>();
    private List<TopicPartition> assigned = List.of();

    ShareRoutes(Cluster cluster, Backoff backoff) {
        this.cluster = cluster;
        this.backoff = backoff;
    }

    void assign(List<TopicPartition> partitions) {
        assigned = partitions;
        pauses.keySet().retainAll(Set.copyOf(partitions));
    }

    boolean isEmpty() {
        return assigned.isEmpty();
    }

    /** The partitions that may be fetched now, by their leaders. */
    Map<HostPort, Set<TopicPartition>> byLeader(long now) {
        Map<HostPort, Set<TopicPartition>> routes = new HashMap<>();
        for (TopicPartition partition : assigned) {
            Pause pause = pauses.get(partition);
            if (pause != null && now - pause.until() < 0) {
                continue;
            }
            Optional<Leader> leader = cluster.leader(partition);
            if (leader.isEmpty()) {
                cluster.refreshInBackground();
            } else {
                routes.computeIfAbsent(leader.get().address(), _ -> new HashSet<>())
                        .add(partition);
            }
        }
        return routes;
    }

    void succeeded(TopicPartition partition) {
        pauses.remove(partition);
    }

    /** Records that a broker reported that it cannot serve a partition. */
    void failed(TopicPartition partition, HostPort broker, Failure why, long now) {
        int failures = pauses.getOrDefault(partition, new Pause(0, now)).failures() + 1;
        pauses.put(partition, new Pause(failures, now + backoff.nanosAfter(failures)));
        reportFailure(partition, broker, why);
        cluster.refreshInBackground();
    }

    /** Records that a broker did not respond. */
    void failed(HostPort broker, Failure why) {
        assigned.forEach(partition -> reportFailure(partition, broker, why));
        cluster.refreshInBackground();
    }

    private void reportFailure(TopicPartition partition, HostPort broker, Failure why) {
        cluster.leader(partition)
                .filter(leader -> leader.address().equals(broker))
                .ifPresent(leader -> cluster.failed(partition, leader, why));
    }
}
