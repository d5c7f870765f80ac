package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The groups omitted from a stats snapshot. Immutable.
 *
 * @param byBroker how many groups did not fit, by their coordinators
 * @param counted the brokers that have listed or counted all of their groups
 */
public record Omitted(Map<BrokerId, Integer> byBroker, Set<BrokerId> counted) {
    static final Omitted NONE = new Omitted(Map.of(), Set.of());

    static <T> Omitted of(Map<BrokerId, T> responses, ToIntFunction<T> count, Predicate<T> lacksGroups) {
        return new Omitted(
                responses.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, each -> count.applyAsInt(each.getValue()))),
                responses.entrySet().stream()
                        .filter(each -> !lacksGroups.test(each.getValue()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    /** The omitted groups of one coordinator. */
    public int on(BrokerId broker) {
        return byBroker.getOrDefault(broker, 0);
    }

    /** The omitted groups of the cluster. */
    public int total() {
        return byBroker.values().stream().mapToInt(Integer::intValue).sum();
    }

    Optional<String> attention(String kind, int listed) {
        return total() == 0
                ? Optional.empty()
                : Optional.of("Statistics omit " + total() + " of " + (total() + listed) + " " + kind
                        + " to save memory, least recently used first. Delete unused groups with 'gokafka groups delete',"
                        + " or increase GOKAFKA_HEAP.");
    }
}
