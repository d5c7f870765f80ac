package io.gokafka.harness.check;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.ReplicaLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the duplicates that no broker can recognise. When a record reaches its delivery timeout, a Kafka producer raises its epoch, and
 * sends its unanswered batches again under new sequence numbers (KAFKA-14397, librdkafka #4953). gokafka's own producer has no such excuse.
 *
 * <p>The excuse needs proof: a delivery timeout of that producer on that partition, and both copies in a replica's log with different epochs.
 */
final class Renumberings {
    private record Writer(String producer, TopicPartition partition) {}

    private final Judged run;
    private final Findings findings;

    /** When each Kafka producer gave up a record of a partition. */
    private final Map<Writer, NavigableSet<Long>> givenUp = new HashMap<>();

    /** The batches of a partition by their first offsets; filled when a duplicate needs them. */
    private final Map<TopicPartition, NavigableMap<Long, ReplicaLog.Entry>> batches = new HashMap<>();

    Renumberings(Judged run, Findings findings) {
        this.run = run;
        this.findings = findings;
        for (Event event : run.events()) {
            if (event instanceof Event.Failed failed && failed.expired()) {
                givenUp.computeIfAbsent(new Writer(failed.client(), failed.partition()), _ -> new TreeSet<>())
                        .add(failed.at());
            }
        }
    }

    /** Whether the producer gave up a record while this value had no answer, and the two copies have different producer epochs. Counts the value if so. */
    boolean excuse(Fate fate, long offset, long otherOffset) {
        if (fate.sent().mode() != Event.Mode.IDEMPOTENT || !wasUnansweredAtATimeout(fate)) {
            return false;
        }
        TopicPartition partition = fate.sent().partition();
        Optional<Short> epoch = epochAt(partition, offset);
        Optional<Short> otherEpoch = epochAt(partition, otherOffset);
        if (epoch.isEmpty() || otherEpoch.isEmpty() || epoch.equals(otherEpoch)) {
            return false;
        }
        findings.excuse(fate.value());
        return true;
    }

    private boolean wasUnansweredAtATimeout(Fate fate) {
        NavigableSet<Long> times =
                givenUp.get(new Writer(fate.sent().client(), fate.sent().partition()));
        Long timeout = times == null ? null : times.higher(fate.sent().at());
        Event answer = fate.answer();
        return timeout != null && (answer == null || timeout < answer.at());
    }

    private Optional<Short> epochAt(TopicPartition partition, long offset) {
        return Optional.ofNullable(
                        batches.computeIfAbsent(partition, this::batchesOf).floorEntry(offset))
                .map(Map.Entry::getValue)
                .filter(batch -> offset < batch.nextOffset())
                .map(ReplicaLog.Entry::producerEpoch);
    }

    private NavigableMap<Long, ReplicaLog.Entry> batchesOf(TopicPartition partition) {
        NavigableMap<Long, ReplicaLog.Entry> byOffset = new TreeMap<>();
        run.replicas().values().stream()
                .flatMap(List::stream)
                .filter(log -> log.partition().equals(partition))
                .flatMap(log -> log.entries().stream())
                .filter(entry -> entry.offset() < entry.nextOffset())
                .forEach(entry -> byOffset.put(entry.offset(), entry));
        return byOffset;
    }
}
