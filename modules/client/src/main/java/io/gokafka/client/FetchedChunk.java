package io.gokafka.client;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AbortedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One partition's decoded records from one fetch response.
 *
 * @param records in offset order
 * @param nextOffset the offset after them and after anything that was skipped
 * @param bytes their size on the wire
 */
record FetchedChunk(List<Record> records, long nextOffset, int bytes) {
    /**
     * Decodes batches, skipping control batches, aborted transactions and records before an offset.
     *
     * @throws InvalidBatchException if they are corrupt
     */
    static FetchedChunk decode(ByteBuffer batches, AbortedBatches aborted, long from) {
        List<Record> records = new ArrayList<>();
        long next = from;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            batch.verify();
            if (!aborted.contains(batch) && !batch.isControl() && batch.nextOffset() > from) {
                addFrom(from, batch, records);
            }
            next = Math.max(next, batch.nextOffset());
        }
        return new FetchedChunk(records, next, batches.remaining());
    }

    private static void addFrom(long from, RecordBatch batch, List<Record> records) {
        for (Record record : batch.records()) {
            if (record.offset() >= from) {
                records.add(record);
            }
        }
    }
}
