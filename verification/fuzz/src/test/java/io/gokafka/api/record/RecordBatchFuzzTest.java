package io.gokafka.api.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.common.storage.BatchStream;
import io.gokafka.fuzz.Bytes;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.fuzz.Repairs;
import io.gokafka.fuzz.SampleBatches;
import io.gokafka.raft.message.VotersValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class RecordBatchFuzzTest {
    private static final int MAX_UNFOLDED = 1 << 20;

    @ParameterizedTest
    @EnumSource(Compression.class)
    void records(Compression compression) throws Exception {
        Fuzz.of("batch-" + compression, RecordBatchFuzzTest::decode)
                .refusesWith(InvalidBatchException.class)
                .samples(SampleBatches.produced(compression))
                .repairsWith(Repairs::batch)
                .mayAllocateMiB(compression == Compression.LZ4 ? 12 : 4) // lz4 has two blocks of up to 4 MiB
                .inputs(compression == Compression.LZ4 ? 1000 : 2000)
                .run();
    }

    /** Also filters the batch, as compaction does: the records that stay must not change. */
    private static List<Record> decode(byte[] bytes) {
        RecordBatch batch = RecordBatch.verified(ByteBuffer.wrap(bytes));
        List<Record> records = new ArrayList<>();
        RawRecords.of(batch, MAX_UNFOLDED).forEach(raw -> records.add(raw.decode()));
        RecordBatch filtered = FilteredBatch.of(batch, raw -> raw.offset() % 2 == 0);
        assertEquals(records.stream().filter(each -> each.offset() % 2 == 0).toList(), filtered.records());
        return records;
    }

    @ParameterizedTest
    @EnumSource(value = Compression.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void compressedBytes(Compression compression) throws Exception {
        Fuzz<ByteBuffer> fuzz = Fuzz.of(
                "codec-" + compression,
                bytes -> RecordCodecs.decompress(compression, ByteBuffer.wrap(bytes), MAX_UNFOLDED));
        fuzz.refusesWith(InvalidBatchException.class)
                .writesWith(plain -> Bytes.of(RecordCodecs.compress(compression, plain)))
                .values(List.of(
                        ByteBuffer.allocate(0),
                        ByteBuffer.allocate(40_000),
                        ByteBuffer.wrap("to be or not to be, to be or not".getBytes(UTF_8))))
                .found(Bytes.repeat(Bytes.of(RecordCodecs.compress(compression, ByteBuffer.allocate(0))), 50_000))
                .mayAllocateMiB(12)
                .inputs(1000)
                .run();
    }

    @Test
    void controlBatches() throws Exception {
        Fuzz.of("control-batch", bytes -> control(RecordBatch.verified(ByteBuffer.wrap(bytes))))
                .refusesWith(InvalidBatchException.class)
                .writesWith(RecordBatchFuzzTest::write)
                .samples(SampleBatches.ofBrokers().subList(0, 5))
                .repairsWith(Repairs::batch)
                .run();
    }

    private static Optional<?> control(RecordBatch batch) {
        return Stream.of(
                        TransactionMarker.of(batch),
                        LogStart.of(batch),
                        CompactionMark.of(batch),
                        VotersValue.of(batch))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static byte[] write(Optional<?> control) {
        RecordBatch batch = switch (control.orElseThrow()) {
            case TransactionMarker marker -> marker.toBatch(0);
            case LogStart start -> start.toBatch(0);
            case CompactionMark mark -> mark.toBatch();
            case Object voters ->
                VotersValue.toBatch(
                        ((List<?>) voters).stream().map(BrokerId.class::cast).toList(), true, 0);
        };
        return Bytes.of(batch.buffer());
    }

    /** The stream and the buffer must find the same batches. */
    @Test
    void consecutiveBatches() throws Exception {
        Fuzz.of("batch-stream", bytes -> {
                    List<Long> offsets = new ArrayList<>();
                    BatchStream stream = new BatchStream((_, next, _, _) -> offsets.add(next));
                    for (int at = 0; at < bytes.length; at += 37) {
                        stream.write(ByteBuffer.wrap(bytes, at, Math.min(37, bytes.length - at)));
                    }
                    List<Long> expected = new ArrayList<>();
                    RecordBatches.in(ByteBuffer.wrap(bytes)).forEach(batch -> expected.add(batch.nextOffset()));
                    assertEquals(expected, offsets);
                    assertTrue(stream.isBetweenBatches());
                    return offsets;
                })
                .refusesWith(InvalidBatchException.class)
                .samples(List.of(Bytes.join(SampleBatches.ofBrokers().toArray(byte[][]::new))))
                .repairsWith(Repairs::batches)
                .run();
    }
}
