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
 */
final class Renumberings {
    private final Judged run;

    /** When each Kafka producer gave up a record. */
    private final Map<String, NavigableSet<Long>> givenUp = new HashMap<>();

    /** The batches of a partition by their first offsets; filled when a duplicate needs them. */
    private final Map<TopicPartition, NavigableMap<Long, ReplicaLog.Entry>> batches = new HashMap<>();

    Renumberings(Judged run) {
        this.run = run;
        for (Event event : run.events()) {
            if (event instanceof Event.Failed failed && !failed.known() && isKafkas(failed.client())) {
                givenUp.computeIfAbsent(failed.client(), _ -> new TreeSet<>()).add(failed.at());
            }
        }
    }

    private static boolean isKafkas(String producer) {
        return producer.contains("kafka");
    }

    /** Whether the producer gave up a record while this value had no answer, and the two copies have different producer epochs. */
    boolean explain(Fate fate, long offset, long otherOffset) {
        if (fate.sent().mode() != Event.Mode.IDEMPOTENT || !wasUnansweredAtATimeout(fate)) {
            return false;
        }
        TopicPartition partition = fate.sent().partition();
        Optional<Short> epoch = epochAt(partition, offset);
        Optional<Short> otherEpoch = epochAt(partition, otherOffset);
        if (epoch.isEmpty() || otherEpoch.isEmpty()) {
            return run.shortened(partition); // retention has deleted the proof
        }
        return !epoch.equals(otherEpoch);
    }

    private boolean wasUnansweredAtATimeout(Fate fate) {
        NavigableSet<Long> times = givenUp.get(fate.sent().client());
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
