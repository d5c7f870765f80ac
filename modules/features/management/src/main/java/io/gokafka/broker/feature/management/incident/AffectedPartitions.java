package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The partitions that are in one bad state: their number, a few names, and the brokers whose replicas are missing. Single-threaded. */
final class AffectedPartitions {
    private static final int EXAMPLES = 3;

    private final List<String> examples = new ArrayList<>();
    private final List<String> internalExamples = new ArrayList<>();
    private final BrokerCounts missing = new BrokerCounts();
    private int count;

    void add(String topic, Metadata.Partition partition) {
        count++;
        List<String> names = TopicNames.isInternal(topic) ? internalExamples : examples;
        if (names.size() < EXAMPLES) {
            names.add(topic + "-" + partition.partition());
        }
        for (BrokerId replica : partition.replicas()) {
            if (!partition.available().contains(replica)) {
                missing.add(replica);
            }
        }
    }

    int count() {
        return count;
    }

    /** The brokers whose replicas are missing. */
    Set<BrokerId> missing() {
        return missing.brokers();
    }

    /** For example, {@code orders-0, orders-1, orders-2 and others; out-of-sync replicas on node3 (40)}. User topics come first. */
    @Override
    public String toString() {
        return Stream.concat(examples.stream(), internalExamples.stream())
                        .limit(EXAMPLES)
                        .collect(Collectors.joining(", "))
                + (count > EXAMPLES ? " and others" : "")
                + (missing.total() > 0 ? "; out-of-sync replicas on " + missing : "");
    }
}
