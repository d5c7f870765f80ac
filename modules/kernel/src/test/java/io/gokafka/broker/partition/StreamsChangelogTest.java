package io.gokafka.broker.partition;

import static io.gokafka.broker.fake.TestBatches.TIME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.fake.TransactionBatches;
import io.gokafka.broker.partition.state.CompactedReplica;
import io.gokafka.common.storage.EntryRun;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A changelog as a task of Kafka Streams writes it, with a transaction every 100 records. */
final class StreamsChangelogTest {
    private static final int KEYS = 1000;
    private static final int TRANSACTIONS = 1000;
    private static final int PER_TRANSACTION = 100;

    /** What a log has below an offset. */
    private record Size(long records, long markers, long bytes) {
        static Size of(CompactedReplica replica, long below) {
            long records = 0;
            long markers = 0;
            long bytes = 0;
            long last = replica.log().bounds().lastIndex();
            for (RecordBatch batch :
                    EntryRun.read(replica.log(), 1, last, Integer.MAX_VALUE).batches()) {
                if (batch.takesOffsets() && batch.nextOffset() <= below) {
                    records += batch.isControl() ? 0 : batch.recordCount();
                    markers += batch.isControl() ? 1 : 0;
                    bytes += batch.sizeInBytes();
                }
            }
            return new Size(records, markers, bytes);
        }
    }

    private final Random random = new Random(7);
    private final CompactedReplica replica = new CompactedReplica(200_000, 1 << 20);
    private int sequence;

    private void write(int transactions) {
        for (int i = 1; i <= transactions; i++) {
            String[] texts = IntStream.range(0, PER_TRANSACTION)
                    .mapToObj(_ -> "key-" + random.nextInt(KEYS) + "=value-" + random.nextLong())
                    .toArray(String[]::new);
            replica.append(TransactionBatches.written(1, 0, sequence, texts));
            sequence += PER_TRANSACTION;
            replica.append(i % 10 == 0 ? TransactionBatches.aborted(1, 0, i) : TransactionBatches.committed(1, 0, i));
        }
    }

    /** All that was marked before has waited for long enough. */
    private void compact() {
        long before = replica.mark().upTo();
        replica.append(new CompactionMark(replica.sealedEnds().getLast(), before, before, TIME).toBatch());
        replica.compact(Integer.MAX_VALUE, random);
    }

    @Test
    void itKeepsOneRecordOfEachKeyAndNoMoreMarkersThanTheseNeed() {
        write(TRANSACTIONS);
        Size written = Size.of(replica, replica.end());
        assertEquals(new Size(TRANSACTIONS * PER_TRANSACTION, TRANSACTIONS, written.bytes()), written);
        compact();
        write(TRANSACTIONS / 10);
        compact();
        Size left = Size.of(replica, replica.mark().upTo());
        assertEquals(KEYS, left.records());
        assertTrue(left.markers() < TRANSACTIONS / 5, left.toString());
        assertTrue(left.bytes() < written.bytes() / 10, left.toString());
    }
}
