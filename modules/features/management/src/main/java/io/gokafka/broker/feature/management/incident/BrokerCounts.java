package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A count for each broker, which is printed with the highest counts first. Single-threaded. */
final class BrokerCounts {
    private static final int MAX_LISTED = 5;

    private final Map<BrokerId, Integer> counts = new HashMap<>();

    void add(BrokerId broker) {
        counts.merge(broker, 1, Integer::sum);
    }

    void addAll(BrokerCounts other) {
        other.counts.forEach((broker, count) -> counts.merge(broker, count, Integer::sum));
    }

    Set<BrokerId> brokers() {
        return counts.keySet();
    }

    int total() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** For example, {@code node1 (12), node2 (3)}. */
    @Override
    public String toString() {
        String named = counts.entrySet().stream()
                .sorted(Map.Entry.<BrokerId, Integer>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(entry -> entry.getKey().value()))
                .limit(MAX_LISTED)
                .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                .collect(Collectors.joining(", "));
        return counts.size() > MAX_LISTED ? named + " and other brokers" : named;
    }
}
