package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Metadata;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Counts the partitions that are offline, under-replicated, or have changed leaders since the last count. Single-threaded. */
final class PartitionCensus {
    /** Whether the metadata has ever recorded a leader for a partition. */
    @FunctionalInterface
    interface EverLed {
        boolean test(UUID topic, int partition);
    }

    /**
     * One count.
     *
     * @param formerLeaders for each broker, how many partitions it no longer leads
     * @param newLeaders for each broker, how many of those partitions it has taken over
     */
    record Result(
            int total,
            AffectedPartitions offline,
            AffectedPartitions underReplicated,
            BrokerCounts formerLeaders,
            BrokerCounts newLeaders) {
        /** The result of a count after which nothing has changed. */
        Result unchanged() {
            return new Result(total, offline, underReplicated, new BrokerCounts(), new BrokerCounts());
        }
    }

    /** By topic and partition. A partition without a leader keeps its last one. */
    private Map<UUID, @Nullable BrokerId[]> lastLeaders = Map.of();

    /** A new partition that is waiting for its first leader is not offline, since creating a large topic takes many seconds. */
    Result count(Iterable<Metadata.Topic> topics, EverLed everLed) {
        AffectedPartitions offline = new AffectedPartitions();
        AffectedPartitions underReplicated = new AffectedPartitions();
        BrokerCounts formerLeaders = new BrokerCounts();
        BrokerCounts newLeaders = new BrokerCounts();
        Map<UUID, @Nullable BrokerId[]> leaders = new HashMap<>();
        int total = 0;
        for (Metadata.Topic topic : topics) {
            @Nullable BrokerId[] last = lastLeadersOf(topic);
            leaders.put(topic.id(), last);
            total += last.length;
            for (Metadata.Partition partition : topic.partitions()) {
                BrokerId before = last[partition.partition()];
                if (partition.leader().isEmpty()) {
                    if (before != null || everLed.test(topic.id(), partition.partition())) {
                        offline.add(topic.name(), partition);
                    }
                    continue;
                }
                BrokerId leader = partition.leader().get();
                last[partition.partition()] = leader;
                if (before != null && !before.equals(leader)) {
                    formerLeaders.add(before);
                    newLeaders.add(leader);
                }
                if (partition.available().size() < partition.replicas().size()) {
                    underReplicated.add(topic.name(), partition);
                }
            }
        }
        lastLeaders = leaders;
        return new Result(total, offline, underReplicated, formerLeaders, newLeaders);
    }

    private @Nullable BrokerId[] lastLeadersOf(Metadata.Topic topic) {
        int size = topic.partitions().size();
        @Nullable BrokerId[] known = lastLeaders.get(topic.id());
        return known == null ? new BrokerId[size] : Arrays.copyOf(known, size);
    }
}
