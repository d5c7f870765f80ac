package io.gokafka.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.fake.MemoryDisk;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogSuffixTest {
    private final PartitionLog log = new MemoryDisk()
            .open()
            .open(new LogId("log"), new LogConfig(2 << 20, Duration.ofDays(1)))
            .log();
    private final LogSuffix suffix = new LogSuffix();

    /** Returns the size of the entry. */
    private long append(int valueBytes) {
        RecordBatch batch = RecordBatchBuilder.single(0, null, new byte[valueBytes], List.of());
        ByteBuffer copy =
                ByteBuffer.allocate(batch.sizeInBytes()).put(batch.buffer()).flip();
        RecordBatch.at(copy).assign(0, 1);
        log.append(log.bounds().lastIndex() + 1, List.of(copy));
        return copy.capacity();
    }

    @Test
    void theSizeIsExactAcrossSegmentsAndFollowsAppends() {
        var _ = append(900_000);
        long bytes = append(900_000) + append(10) + append(1_500_000) + append(10);
        assertEquals(bytes, suffix.bytesAfter(log, 1, 1));
        assertEquals(0, suffix.bytesAfter(log, 1, 5));

        long more = append(100);
        assertEquals(bytes + more, suffix.bytesAfter(log, 1, 1));
        assertEquals(more, suffix.bytesAfter(log, 1, 5));
    }

    @Test
    void aLaterTermIsMeasuredAgain() {
        assertEquals(append(500), suffix.bytesAfter(log, 1, 0));
        log.truncateSuffix(1);
        assertEquals(append(10), suffix.bytesAfter(log, 2, 0));
    }

    @Test
    void aFollowerBehindTheStartLacksTheWholeLog() {
        var _ = append(10) + append(10) + append(10);
        log.dropPrefix(3);
        assertEquals(log.sizeInBytes(), suffix.bytesAfter(log, 1, 0));
    }
}
