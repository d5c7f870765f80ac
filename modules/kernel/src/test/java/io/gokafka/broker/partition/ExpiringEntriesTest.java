package io.gokafka.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicConfig.Retention;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ExpiringEntriesTest {
    private final PartitionLog log = new MemoryDisk()
            .open()
            .open(new LogId("log"), new LogConfig(1000, Duration.ofDays(7)))
            .log();

    /** Entry N has the time of N seconds. */
    @BeforeEach
    void fill() {
        for (int index = 1; index <= 100; index++) {
            RecordBatch batch = TestBatches.keyed(index * 1000L, "k=v");
            batch.assign(0, 1);
            log.append(
                    index,
                    List.of(ByteBuffer.allocate(batch.sizeInBytes())
                            .put(batch.buffer())
                            .flip()));
        }
    }

    private long below(long maxAge, long maxBytes, long now) {
        return ExpiringEntries.below(
                log, TopicConfig.defaults(LogConfig.DEFAULT, 1 << 20, new Retention(maxAge, maxBytes)), now);
    }

    @Test
    void entriesExpireSoonAfterHalfOfTheirTime() {
        assertEquals(70, below(60_000, Retention.FOREVER, 100_000));
        assertEquals(101, below(60_000, Retention.FOREVER, 200_000));
    }

    @Test
    void entriesExpireSoonBehindHalfOfTheBytes() {
        assertEquals(76, below(Retention.FOREVER, log.sizeInBytes() / 2, 100_000));
        assertEquals(0, below(Retention.FOREVER, log.sizeInBytes() * 2, 100_000));
    }

    @Test
    void nothingExpiresWithoutALimit() {
        assertEquals(0, below(Retention.FOREVER, Retention.FOREVER, 100_000));
        assertEquals(0, below(Long.MAX_VALUE, Long.MAX_VALUE, 100_000));
    }
}
