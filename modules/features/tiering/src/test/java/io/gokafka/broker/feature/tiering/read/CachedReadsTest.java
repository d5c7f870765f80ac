package io.gokafka.broker.feature.tiering.read;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.ObjectContent;
import io.gokafka.broker.feature.tiering.store.ObjectsInMemory;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.tck.consensus.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory holds one chunk. */
final class CachedReadsTest {
    private final ObjectsInMemory bucket = new ObjectsInMemory();
    private final TierStore store = bucket.tiers();
    private final AtomicLong now = new AtomicLong();
    private final CachedReads reads = new CachedReads(
            store,
            new Problems(),
            new DownloadCache(
                    new MemoryAccount(1 << 20).pooled("test", 150_000), Thread::startVirtualThread, now::get));

    private static RecordBatch batch(long timestamp) {
        return RecordBatchBuilder.single(timestamp, null, new byte[100_000], List.of());
    }

    private TieredReads.Chunk open(TieredObject object) {
        return Await.value("the chunk is downloaded", () -> {
            now.addAndGet(TimeUnit.SECONDS.toNanos(1));
            return reads.chunk(ObjectsInMemory.LOG, object, object.from(), TieredReads.Need.REQUIRED, () -> {});
        });
    }

    @Test
    void anAnswerThatHasLostItsMemoryDownloadsItsChunkAgain() {
        RecordBatch first = batch(1);
        try (TieredReads.Chunk unread = open(bucket.upload(0, first))) {
            try (TieredReads.Chunk other = open(bucket.upload(1, batch(2)))) {
                other.finish();
            }
            long before = store.meter().downloadedBytes();

            assertEquals(first.buffer(), unread.batches());
            assertEquals(first.sizeInBytes(), store.meter().downloadedBytes() - before);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRangeIsWrittenWholeWithAndWithoutACopy(int maxWithoutCopy) throws IOException {
        byte[] chunk = new byte[200_000];
        new Random(1).nextBytes(chunk);
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertEquals(
                150_000,
                new ChunkWrites(maxWithoutCopy)
                        .write(() -> ByteBuffer.wrap(chunk), 7, 150_000, Channels.newChannel(out)));
        assertArrayEquals(Arrays.copyOfRange(chunk, 7, 150_007), out.toByteArray());
    }

    @Test
    void anObjectThatAMergeHasReplacedIsReadFromTheMergedObject() throws InterruptedException {
        TierLog log = ObjectsInMemory.LOG;
        TieredObject first = bucket.upload(0, batch(1));
        TieredObject second = bucket.upload(1, batch(2));
        ObjectContent expected = store.content(log, second);
        store.put(ObjectContent.merge(log, List.of(store.content(log, first), expected), 1, 9));
        store.delete(log.keyOf(second));

        try (TieredReads.Chunk chunk = open(second)) {
            assertEquals(expected.batches(), chunk.batches());
        }
    }
}
