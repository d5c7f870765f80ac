package io.gokafka.broker.feature.prefix;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last known sizes of partitions. One without a leader keeps its size, so an outage does not free up a prefix. Single-threaded. */
final class PartitionSizes {
    private Map<PartitionKey, Long> known = Map.of();

    /** Applies one round of reports, and returns the sizes by prefix. Forgets partitions that are under no prefix. */
    Map<String, PrefixSize> update(Map<Prefix, List<ClusterImage.Topic>> topics, Map<PartitionKey, Long> reported) {
        Map<PartitionKey, Long> next = new HashMap<>();
        Map<String, PrefixSize> sizes = new TreeMap<>();
        topics.forEach((prefix, own) -> sizes.put(prefix.name(), sum(own, reported, next)));
        known = next;
        return sizes;
    }

    void clear() {
        known = Map.of();
    }

    private PrefixSize sum(
            List<ClusterImage.Topic> topics, Map<PartitionKey, Long> reported, Map<PartitionKey, Long> next) {
        long bytes = 0;
        int unmeasured = 0;
        boolean isWhole = true;
        for (ClusterImage.Topic topic : topics) {
            for (int partition = 0; partition < topic.partitionCount(); partition++) {
                PartitionKey key = new PartitionKey(topic.id(), partition);
                Long size = reported.get(key);
                if (size == null) {
                    unmeasured++;
                    size = known.get(key);
                }
                if (size == null) {
                    isWhole = false;
                } else {
                    bytes += size;
                    next.put(key, size);
                }
            }
        }
        return new PrefixSize(bytes, unmeasured, isWhole);
    }
}
