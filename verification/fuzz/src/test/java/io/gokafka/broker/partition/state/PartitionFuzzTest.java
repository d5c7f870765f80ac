package io.gokafka.broker.partition.state;

import static io.gokafka.fuzz.Bytes.hex;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.broker.partition.write.BatchRules;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.fuzz.Repairs;
import io.gokafka.fuzz.SampleBatches;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PartitionFuzzTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochMilli(SampleBatches.TIME));

    /** A compacted topic makes the broker look into the records. What the broker takes, its partition must be able to apply. */
    @Test
    void producedBatches() throws Exception {
        TopicConfig config = TopicConfig.of(
                Map.of("cleanup.policy", "compact"),
                TopicConfig.defaults(LogConfig.DEFAULT, 1 << 20, TopicConfig.Retention.DEFAULT));
        Fuzz.of("produced-batch", bytes -> {
                    RecordBatch batch = RecordBatch.at(ByteBuffer.wrap(bytes));
                    BatchRules.check(batch, config, SampleBatches.TIME, "t");
                    assertDoesNotThrow(() -> {
                        batch.verify();
                        new PartitionState(CLOCK).apply(batch);
                    });
                    return batch;
                })
                .refusesWith(InvalidBatchException.class)
                .refusesWith(RequestException.class)
                .samples(SampleBatches.produced(Compression.NONE))
                .samples(SampleBatches.produced(Compression.SNAPPY))
                .repairsWith(Repairs::batch)
                .mayAllocateMiB(4)
                .run();
    }

    @Test
    void snapshots() throws Exception {
        PartitionState state = new PartitionState(CLOCK);
        state.apply(RecordBatch.at(
                ByteBuffer.wrap(SampleBatches.produced(Compression.NONE).getLast())));
        state.apply(new CompactionMark(2, 1, 0, SampleBatches.TIME).toBatch());
        byte[] withoutTransactions = state.image();
        state.apply(transactional(8, 10));
        state.apply(transactional(9, 11));
        state.apply(new TransactionMarker(8, (short) 0, false, 1, 1).toBatch(0));
        Fuzz.of("partition-image", PartitionFuzzTest::restore)
                .refusesWith(IllegalStateException.class)
                .writesWith(PartitionState::image, PartitionState::image)
                .samples(List.of(withoutTransactions, state.image(), hex("0100000000"), hex("02" + "00".repeat(13))))
                .refuses(hex("04"))
                .refuses(hex("03" + "00".repeat(16) + "01".repeat(24))) // an impossible compaction
                .refuses(hex("03" + "00".repeat(40) + "ff")) // a count of steps with the sign bit
                .refuses(hex("01ffffffff")) // -1 producers
                .refuses(hex("0100000000" + "07")) // a producer that the count leaves out
                .run();
    }

    @Test
    void tieredObjects() throws Exception {
        TieredObject object = new TieredObject(0, 10, 1, 0, 7, 90, 3, 50, 8, 8, 0);
        List<TierChange> changes = List.of(
                new TierChange.Append(0, object, List.of(new TierList.Term(1, 0))),
                new TierChange.MoveLocalStart(1, 10, List.of(new DescribeLeaders.Recovery(1, 0, 5))),
                new TierChange.Replace(2, List.of(object)));
        Fuzz.of("tier-change", TierCodec::change)
                .refusesWith(InvalidBatchException.class)
                .samples(changes.stream()
                        .map(change ->
                                ControlBatch.of(TierCodec.toBatch(change, 0)).value())
                        .toList())
                .run();
        Fuzz.of("tier-list", TierCodec::list)
                .refusesWith(InvalidBatchException.class)
                .samples(List.of(
                        TierCodec.toBytes(TierList.NONE.after(changes.get(0)).after(changes.get(1)))))
                .run();
    }

    private static PartitionState restore(byte[] image) {
        PartitionState state = new PartitionState(CLOCK);
        state.restore(image);
        return state;
    }

    private static RecordBatch transactional(long producer, long offset) {
        RecordBatch batch = new RecordBatchBuilder(0)
                .producer(producer, (short) 0, 0)
                .transactional()
                .append(0, null, null, List.of())
                .build();
        batch.assign(offset, 1);
        return batch;
    }
}
