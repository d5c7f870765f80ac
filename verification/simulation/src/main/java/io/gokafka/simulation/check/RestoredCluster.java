package io.gokafka.simulation.check;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.invariant.Violation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rules for what a restore has brought back.
 *
 * @param original the committed records of each partition at the end of the clients' work
 * @param restored the committed records of each partition after the restore
 * @param offsets the restored offsets of the processors' group; 0 where the group has none
 */
public record RestoredCluster(
        ClientHistory history,
        Map<TopicPartition, List<Stored>> original,
        Map<TopicPartition, List<Stored>> restored,
        Map<TopicPartition, Long> offsets) {
    /** Throws a {@link Violation} that names the first broken rule. {@code acknowledged} has the values from before the request for the backup. */
    public void check(Set<String> acknowledged) {
        Set<String> values = new HashSet<>();
        restored.forEach((partition, records) -> {
            Set<Stored> known = Set.copyOf(original.getOrDefault(partition, List.of()));
            for (Stored record : records) {
                if (!known.contains(record) || !values.add(record.value())) {
                    throw new Violation("the restored " + partition + " has " + record
                            + ", which the original has not at that offset");
                }
            }
        });
        acknowledged.stream()
                .filter(value -> !values.contains(value))
                .sorted()
                .findFirst()
                .ifPresent(value -> {
                    throw new Violation("the restore lacks " + value + ", which was acknowledged before the backup");
                });
        transactionsAreWhole(values);
        plainRecordsHaveNoGap();
        eachInputHasOneResultUpToTheRestoredOffset(values);
    }

    private void transactionsAreWhole(Set<String> values) {
        for (Transaction transaction : history.transactions()) {
            List<Sent> visible = transaction.records().stream()
                    .filter(sent -> values.contains(sent.value()))
                    .toList();
            if (!visible.isEmpty() && visible.size() < transaction.records().size()) {
                throw new Violation("of " + transaction.records() + " the restore has only " + visible);
            }
        }
    }

    /** The processors' inputs are written outside of transactions. */
    private void plainRecordsHaveNoGap() {
        for (TopicPartition input : offsets.keySet()) {
            List<Stored> records = restored.getOrDefault(input, List.of());
            if (!original.getOrDefault(input, List.of())
                    .subList(0, records.size())
                    .equals(records)) {
                throw new Violation("the restored " + input + " is no beginning of the original: " + records);
            }
        }
    }

    private void eachInputHasOneResultUpToTheRestoredOffset(Set<String> values) {
        Set<Transaction.Input> processed = new HashSet<>();
        history.transactions()
                .forEach(transaction -> transaction.inputs().forEach((result, input) -> {
                    if (values.contains(result.value())) {
                        processed.add(input);
                    }
                }));
        offsets.forEach((partition, offset) -> {
            for (Stored record : original.getOrDefault(partition, List.of())) {
                if (processed.contains(new Transaction.Input(partition, record)) != (record.offset() < offset)) {
                    throw new Violation("the restored offset of " + partition + " is " + offset
                            + ", which does not fit the result of " + record);
                }
            }
        });
    }
}
