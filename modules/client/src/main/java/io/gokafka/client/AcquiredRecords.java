package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ShareFetch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One partition's part of a share fetch, decoded.
 *
 * @param records the acquired records
 * @param others acknowledgements for the acquired offsets that have no readable record
 * @param failure why nothing was fetched, or why a batch cannot be read
 */
record AcquiredRecords(
        TopicPartition partition, List<HeldRecord> records, List<PendingAck> others, Optional<Failure> failure) {

    /** The offsets of an unreadable batch are released, so that they eventually become dead letters instead of being skipped as gaps. */
    static AcquiredRecords decode(ShareFetch.PartitionResult result, Duration lock, Consumer<PendingAck> toBroker) {
        TopicPartition partition = new TopicPartition(
                result.partition().topic(), result.partition().partition());
        NavigableMap<Long, Integer> counts = deliveryCounts(result.acquired());
        List<HeldRecord> records = new ArrayList<>();
        List<InvalidBatchException> faults = new ArrayList<>();
        try {
            for (RecordBatch batch : RecordBatches.in(result.records().toBuffer())) {
                for (Record record : recordsOf(batch, counts, faults)) {
                    Integer count = counts.remove(record.offset());
                    if (count != null) {
                        ConsumerRecord read = new ConsumerRecord(partition.topic(), partition.partition(), record);
                        records.add(new HeldRecord(read, count, lock, toBroker));
                    }
                }
            }
        } catch (InvalidBatchException e) {
            faults.add(e);
        }
        Optional<Failure> failure = faults.stream()
                .findFirst()
                .map(fault -> Failure.of(ErrorCode.CORRUPT_BATCH, partition + ": " + fault.getMessage()))
                .or(result::failure);
        AcknowledgeType typeWithoutRecord = faults.isEmpty() ? AcknowledgeType.GAP : AcknowledgeType.RELEASE;
        List<PendingAck> others = new ArrayList<>();
        for (long offset : counts.keySet()) {
            others.add(new PendingAck(partition, offset, typeWithoutRecord));
        }
        return new AcquiredRecords(partition, records, others, failure);
    }

    private static NavigableMap<Long, Integer> deliveryCounts(List<ShareFetch.Acquired> ranges) {
        NavigableMap<Long, Integer> counts = new TreeMap<>();
        for (ShareFetch.Acquired range : ranges) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                counts.put(offset, range.deliveryCount());
            }
        }
        return counts;
    }

    /** An unreadable batch adds to {@code faults}, and must not cost the batches after it a delivery. */
    private static List<Record> recordsOf(
            RecordBatch batch, NavigableMap<Long, Integer> acquired, List<InvalidBatchException> faults) {
        try {
            batch.verify();
            Long next = acquired.ceilingKey(batch.baseOffset());
            return batch.isControl() || next == null || next >= batch.nextOffset() ? List.of() : batch.records();
        } catch (InvalidBatchException e) {
            faults.add(e);
            return List.of();
        }
    }
}
