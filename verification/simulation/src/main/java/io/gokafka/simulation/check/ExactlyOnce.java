package io.gokafka.simulation.check;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the history of the clients with the logs and the committed offsets at the end of a run. */
public final class ExactlyOnce {
    private final ClientHistory history;
    private final Map<TopicPartition, List<Stored>> logs;
    private final Map<TopicPartition, Long> committedOffsets;
    private final Map<String, Stored> byValue = new HashMap<>();

    private ExactlyOnce(
            ClientHistory history, Map<TopicPartition, List<Stored>> logs, Map<TopicPartition, Long> committedOffsets) {
        this.history = history;
        this.logs = logs;
        this.committedOffsets = committedOffsets;
    }

    /**
     * Checks all rules.
     *
     * @param logs what a reader of committed records gets from each partition, after all transactions have ended
     * @param committedOffsets the offsets of the processors' group for each input partition; 0 where the group has none
     * @throws Violation that names the first broken rule
     */
    public static void check(
            ClientHistory history, Map<TopicPartition, List<Stored>> logs, Map<TopicPartition, Long> committedOffsets) {
        ExactlyOnce rules = new ExactlyOnce(history, logs, committedOffsets);
        rules.nothingIsStoredTwice();
        rules.acknowledgedRecordsAreStoredInOrder();
        history.transactions().forEach(rules::takesEffectAsAWhole);
        history.fetchedOffsets().forEach(rules::requireCommitted);
        rules.finalOffsetsAreThoseOfTheLastCommits();
        rules.readersSawTheFinalLog();
        rules.eachInputHasOneResultUpToTheCommittedOffset();
    }

    private void nothingIsStoredTwice() {
        logs.forEach((partition, records) -> records.forEach(record -> {
            Stored first = byValue.put(record.value(), record);
            if (first != null) {
                throw new Violation("a record is stored twice in " + partition + ": " + first + " and " + record);
            }
        }));
    }

    private void acknowledgedRecordsAreStoredInOrder() {
        Map<String, Long> lastOffsets = new HashMap<>();
        for (Sent sent : history.plain()) {
            requireWhereAcknowledged(sent);
            Stored stored = byValue.get(sent.value());
            Long before = stored == null ? null : lastOffsets.put(sent.producer() + sent.partition(), stored.offset());
            if (stored != null && before != null && before > stored.offset()) {
                throw new Violation(sent + " has overtaken an earlier record of its producer");
            }
        }
    }

    private void requireWhereAcknowledged(Sent sent) {
        Stored stored = byValue.get(sent.value());
        sent.offset().ifPresent(offset -> {
            if (stored == null || stored.offset() != offset) {
                throw new Violation(sent + " was acknowledged at offset " + offset + ", but the log has "
                        + (stored == null ? "lost it" : stored));
            }
        });
    }

    private void takesEffectAsAWhole(Transaction transaction) {
        List<Sent> visible =
                transaction.records().stream().filter(this::isVisible).toList();
        if (!visible.isEmpty() && transaction.outcome() == Transaction.Outcome.NOT_COMMITTED) {
            throw new Violation("transaction " + transaction + " was never committed, but readers get " + visible);
        }
        if (!visible.isEmpty() || transaction.outcome() == Transaction.Outcome.COMMITTED) {
            if (visible.size() < transaction.records().size()) {
                throw new Violation("transaction " + transaction + " is committed, but of " + transaction.records()
                        + " readers get only " + visible);
            }
            visible.forEach(this::requireWhereAcknowledged);
        }
    }

    private void requireCommitted(Transaction withEffectiveOffset) {
        if (withEffectiveOffset.records().stream().noneMatch(this::isVisible)) {
            throw new Violation("the offset of the aborted transaction " + withEffectiveOffset + " has taken effect");
        }
    }

    private void finalOffsetsAreThoseOfTheLastCommits() {
        Map<ClientHistory.OffsetKey, Long> expected = new HashMap<>();
        for (Transaction transaction : history.transactions()) {
            if (transaction.records().stream().anyMatch(this::isVisible)) {
                transaction.offsetKey().ifPresent(key -> expected.put(key, transaction.number()));
            }
        }
        history.finalOffsets().forEach((key, offset) -> {
            long last = expected.getOrDefault(key, 0L);
            if (offset != last) {
                throw new Violation(key + " ends at " + offset + ", but the last commit had " + last);
            }
        });
    }

    private boolean isVisible(Sent sent) {
        return byValue.containsKey(sent.value());
    }

    private void readersSawTheFinalLog() {
        history.read().forEach((partition, seen) -> {
            List<Stored> log = logs.getOrDefault(partition, List.of());
            for (int i = 0; i < seen.size(); i++) {
                if (i == log.size() || !seen.get(i).equals(log.get(i))) {
                    throw new Violation("a reader of " + partition + " got " + seen.get(i) + " where the log has "
                            + (i == log.size() ? "ended" : log.get(i)));
                }
            }
        });
    }

    private void eachInputHasOneResultUpToTheCommittedOffset() {
        Map<Transaction.Input, List<Sent>> results = new HashMap<>();
        history.transactions()
                .forEach(transaction -> transaction.inputs().forEach((result, input) -> {
                    if (!input.record().equals(byValue.get(input.record().value()))) {
                        throw new Violation("a processor has read " + input + ", which is not in the log");
                    }
                    if (isVisible(result)) {
                        results.computeIfAbsent(input, _ -> new ArrayList<>()).add(result);
                    }
                }));
        committedOffsets.forEach((partition, committed) -> {
            for (Stored record : logs.getOrDefault(partition, List.of())) {
                List<Sent> found = results.getOrDefault(new Transaction.Input(partition, record), List.of());
                if (found.size() != (record.offset() < committed ? 1 : 0)) {
                    throw new Violation("the group has committed offset " + committed + " of " + partition
                            + ", but the results of " + record + " are " + found);
                }
            }
        });
    }
}
