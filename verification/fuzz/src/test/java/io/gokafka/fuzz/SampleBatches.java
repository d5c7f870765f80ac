package io.gokafka.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Hole;
import io.gokafka.api.record.LogStart;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordCodecs;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.raft.message.VotersValue;
import java.util.List;
import java.util.stream.Stream;

/** Valid record batches. Each call returns new bytes. */
public final class SampleBatches {
    public static final long TIME = 1_700_000_000_000L;

    /** Their places are their codes in a batch. */
    private static final List<Compression> CODECS =
            List.of(Compression.NONE, Compression.GZIP, Compression.SNAPPY, Compression.LZ4, Compression.ZSTD);

    private SampleBatches() {}

    /** Batches as producers send them. */
    public static List<byte[]> produced(Compression compression) {
        RecordBatch one = RecordBatchBuilder.single(TIME, new byte[] {1}, new byte[] {2}, List.of());
        RecordBatch several = new RecordBatchBuilder(0)
                .producer(7, (short) 1, 40)
                .append(TIME, new byte[] {1}, "value ".repeat(8).getBytes(UTF_8), List.of(Header.of("trace", "17")))
                .append(TIME + 5, new byte[0], null, List.of(new Header("none", null), Header.of("", "")))
                .append(TIME - 300, "key".getBytes(UTF_8), new byte[0], List.of())
                .build();
        return Stream.of(one, several)
                .map(batch -> withPayload(
                        batch,
                        compression,
                        Bytes.of(RecordCodecs.compress(
                                compression, batch.buffer().position(RecordBatch.HEADER_SIZE)))))
                .toList();
    }

    private static byte[] withPayload(RecordBatch batch, Compression compression, byte[] payload) {
        byte[] header = Bytes.of(batch.buffer().limit(RecordBatch.HEADER_SIZE));
        int lowAttributes = 22;
        header[lowAttributes] = (byte) (header[lowAttributes] | CODECS.indexOf(compression));
        return Repairs.batch(Bytes.join(header, payload));
    }

    /** Batches that only brokers write. */
    public static List<byte[]> ofBrokers() {
        return Stream.of(
                        new TransactionMarker(7, (short) 1, true, 3, 9).toBatch(TIME),
                        new TransactionMarker(7, (short) 1, false, 3, 9).toBatch(TIME),
                        new LogStart(12).toBatch(TIME),
                        new CompactionMark(30, 20, 10, TIME).toBatch(),
                        VotersValue.toBatch(List.of(new BrokerId("a"), new BrokerId("b")), true, TIME),
                        Hole.of(3, 0, 5, 1))
                .map(batch -> Bytes.of(batch.buffer()))
                .toList();
    }
}
