package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.SharedPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Queues the acknowledgements for one broker, and groups them into batches.
 *
 * <p>A broker applies a partition's acknowledgements atomically, so one record with an expired lock would fail all the others. A rejected
 * batch is therefore resent in smaller batches until the rejection is narrowed down to one record.
 *
 * <p>Not thread-safe.
 */
final class AckQueue {
    private static final int MAX_BATCH_SIZE = 4096;

    /** Acknowledgements for one partition, in the order in which they were made. No offset occurs twice. */
    record Batch(TopicPartition partition, List<PendingAck> acks) {
        /** Converts to the protocol's form: ascending, with adjacent offsets of the same type merged. */
        PartitionAcknowledgements toRequest() {
            List<Acknowledgement> ranges = new ArrayList<>();
            for (PendingAck ack : acks.stream()
                    .sorted(Comparator.comparingLong(PendingAck::offset))
                    .toList()) {
                List<AcknowledgeType> types = ack.isUnseen() ? List.of() : List.of(ack.type());
                boolean continues = !ranges.isEmpty()
                        && ranges.getLast().lastOffset() == ack.offset() - 1
                        && ranges.getLast().types().equals(types);
                long first = continues ? ranges.removeLast().firstOffset() : ack.offset();
                ranges.add(new Acknowledgement(first, ack.offset(), types, ack.isUnseen()));
            }
            return new PartitionAcknowledgements(new SharedPartition(partition.topic(), partition.partition()), ranges);
        }
    }

    private static final class Line {
        private final Deque<PendingAck> acks = new ArrayDeque<>();
        private int batchSize = MAX_BATCH_SIZE;
    }

    private final Map<TopicPartition, Line> lines = new LinkedHashMap<>();

    void add(PendingAck ack) {
        line(ack.partition()).acks.addLast(ack);
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /** Takes one batch from each partition. */
    List<Batch> take() {
        List<Batch> batches = new ArrayList<>();
        lines.forEach((partition, line) -> {
            List<PendingAck> acks = new ArrayList<>();
            Set<Long> offsets = new HashSet<>();
            PendingAck first = line.acks.getFirst();
            while (acks.size() < line.batchSize
                    && !line.acks.isEmpty()
                    && line.acks.getFirst().canBatchWith(first)
                    && offsets.add(line.acks.getFirst().offset())) {
                acks.add(line.acks.removeFirst());
            }
            batches.add(new Batch(partition, acks));
        });
        lines.values().removeIf(line -> line.acks.isEmpty());
        return batches;
    }

    /** Requeues a batch that had no effect. */
    void putBack(Batch batch) {
        batch.acks().reversed().forEach(line(batch.partition()).acks::addFirst);
    }

    /** Splits a batch that was rejected because of some of its records. Its first half is sent next. */
    void split(Batch batch) {
        putBack(batch);
        line(batch.partition()).batchSize = Math.ceilDiv(batch.acks().size(), 2);
    }

    /** Records that a batch was confirmed, so the next one may be larger. */
    void confirmed(Batch batch) {
        Line line = lines.get(batch.partition());
        if (line != null) {
            line.batchSize = Math.min(MAX_BATCH_SIZE, 2 * line.batchSize);
        }
    }

    /** Takes all acknowledgements. */
    List<PendingAck> clear() {
        List<PendingAck> all =
                lines.values().stream().flatMap(line -> line.acks.stream()).toList();
        lines.clear();
        return all;
    }

    private Line line(TopicPartition partition) {
        return lines.computeIfAbsent(partition, _ -> new Line());
    }
}
