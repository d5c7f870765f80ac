package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import java.nio.ByteBuffer;
import java.util.List;

/** Checks batches before they are copied, because a copy gets a new frame with a right checksum. */
final class BatchCheck {
    private BatchCheck() {}

    /**
     * The batches of a buffer, at least one.
     *
     * @param owner names the batches in the message of an error
     * @throws CorruptLogException when a checksum is wrong, or the offsets do not follow each other
     */
    static List<RecordBatch> verified(ByteBuffer bytes, long baseOffset, String owner) {
        List<RecordBatch> batches = Decoder.whole(bytes, "a batch of " + owner, Run::batchesIn);
        long offset = baseOffset;
        for (RecordBatch batch : batches) {
            if (batch.baseOffset() != offset || !batch.crcMatches()) {
                throw new CorruptLogException(
                        owner + " is damaged: the batch at offset " + offset + " is not what was written");
            }
            offset = batch.nextOffset();
        }
        return batches;
    }
}
