package io.gokafka.broker.fake;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.TransactionMarker;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Batches of transactions for compacted topics. */
public final class TransactionBatches {
    private TransactionBatches() {}

    /** Records of a transaction: of each text {@code key=value}, or {@code key} for a tombstone. */
    public static RecordBatch written(long producer, int epoch, int sequence, String... texts) {
        RecordBatchBuilder builder = new RecordBatchBuilder(64)
                .producer(producer, (short) epoch, sequence)
                .transactional();
        for (String text : texts) {
            String[] parts = text.split("=", 2);
            byte[] value = parts.length == 1 ? null : parts[1].getBytes(StandardCharsets.UTF_8);
            builder.append(TestBatches.TIME, parts[0].getBytes(StandardCharsets.UTF_8), value, List.of());
        }
        return builder.build();
    }

    /** The end of a transaction that takes effect. */
    public static RecordBatch committed(long producer, int epoch, long number) {
        return new TransactionMarker(producer, (short) epoch, true, 1, number).toBatch(TestBatches.TIME);
    }

    /** The end of a transaction that does not. */
    public static RecordBatch aborted(long producer, int epoch, long number) {
        return new TransactionMarker(producer, (short) epoch, false, 1, number).toBatch(TestBatches.TIME);
    }
}
