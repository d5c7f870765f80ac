package io.gokafka.broker.feature.rest;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.common.topic.KeyStamp;
import io.gokafka.common.topic.Murmur2;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How a request's records are divided among a number of partitions. With an idempotency key, the same request and count always give the
 * same layout. Immutable.
 *
 * @param parts one for each partition that gets records. The first is the anchor, which is written before the others
 */
record Layout(List<Part> parts) {
    /** About how many bytes a batch needs for a record, besides its data. */
    static final int RECORD_OVERHEAD = 12;

    /**
     * The records for one partition, which are stored as one batch.
     *
     * @param positions the index of each record in the request
     */
    record Part(int partition, List<NewRecord> records, List<Integer> positions, Optional<KeyStamp> stamp) {
        /** Builds a new batch for each attempt, because the broker takes ownership of its bytes. */
        RecordBatch toBatch(long now) {
            RecordBatchBuilder batch =
                    new RecordBatchBuilder((int) size() + RECORD_OVERHEAD * records.size() + RecordBatch.HEADER_SIZE);
            stamp.ifPresent(key -> key.putOn(batch));
            records.forEach(record -> batch.append(now, record.key(), record.value(), record.headers()));
            return batch.build();
        }

        long size() {
            return records.stream().mapToLong(NewRecord::size).sum();
        }
    }

    static Layout of(List<NewRecord> records, int partitions, Optional<IdempotencyKey> key) {
        int forKeyless = key.map(known -> known.partition(partitions))
                .orElseGet(() -> ThreadLocalRandom.current().nextInt(partitions));
        Map<Integer, List<Integer>> positions = new LinkedHashMap<>();
        for (int i = 0; i < records.size(); i++) {
            positions
                    .computeIfAbsent(partitionOf(records.get(i), partitions, forKeyless), _ -> new ArrayList<>())
                    .add(i);
        }
        List<Part> parts = new ArrayList<>();
        positions.forEach((partition, own) -> parts.add(new Part(
                partition,
                own.stream().map(records::get).toList(),
                own,
                key.map(known -> known.stamp(partitions, parts.isEmpty())))));
        return new Layout(parts);
    }

    /** The partition of the anchor, which is that of the first record. */
    static int anchorOf(List<NewRecord> records, int partitions, IdempotencyKey key) {
        return partitionOf(records.getFirst(), partitions, key.partition(partitions));
    }

    private static int partitionOf(NewRecord record, int partitions, int forKeyless) {
        byte[] key = record.key();
        return record.partition().orElseGet(() -> key == null ? forKeyless : Murmur2.partition(key, partitions));
    }
}
