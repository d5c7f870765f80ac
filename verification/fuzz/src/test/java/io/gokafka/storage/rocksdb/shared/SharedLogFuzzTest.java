package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.fuzz.Fuzz;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the shared log reads from its files and its index, behind their checksums. */
@Tag("long")
class SharedLogFuzzTest {
    private static final RecordBatch BATCH = RecordBatchBuilder.single(1000, null, new byte[] {1, 2, 3}, List.of());
    private static final Run RUN = new Run(1, 2, 1, -1, 1000, List.of(BATCH));

    @Test
    void checkpoint() throws Exception {
        LogImage empty = LogImage.created(1, new LogId("log"), 2);
        LogImage lived = empty.with(empty.layout().appended(RUN))
                .withSnapshot(40, Frame.END.header(0))
                .damaged("how");
        Checkpoint checkpoint = new Checkpoint(7, 3, 9, 1, false, List.of(empty, lived));
        check(
                "checkpoint",
                bytes -> Decoder.whole(ByteBuffer.wrap(bytes), "", Checkpoint::decode),
                Encoder.bytesOf(checkpoint::encode));
    }

    @Test
    void run() throws Exception {
        ByteBuffer body = ByteBuffer.allocate(Run.OVERHEAD - FrameHeader.SIZE + BATCH.sizeInBytes());
        RUN.encode().forEach(body::put);
        check("run", bytes -> Run.decode(1, ByteBuffer.wrap(bytes)), body.array());
    }

    @Test
    void chunk() throws Exception {
        Chunk chunk =
                new Chunk(1, 2, 3, new Chunk.Mark(1, 0, -1)).with(BATCH, 64).with(BATCH, 200);
        check("chunk", bytes -> Chunk.decode(1, 2, bytes), chunk.encode());
    }

    private static <T> void check(String name, Fuzz.Parser<byte[], T> parser, byte[] sample) throws Exception {
        Fuzz.of("shared-log-" + name, parser)
                .refusesWith(CorruptLogException.class)
                .samples(List.of(sample))
                .inputs(1000)
                .run();
    }
}
