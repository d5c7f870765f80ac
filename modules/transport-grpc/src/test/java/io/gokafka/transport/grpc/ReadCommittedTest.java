package io.gokafka.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.transport.grpc.proto.ConsumeFormat;
import io.gokafka.transport.grpc.proto.ConsumeRequest;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.gokafka.transport.grpc.proto.FetchPartition;
import io.gokafka.transport.grpc.proto.FetchRequest;
import io.gokafka.transport.grpc.proto.FetchResponse;
import io.gokafka.transport.grpc.proto.LogGrpc;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A log in which one transaction was committed, two were aborted, and one is open. */
@Timeout(60)
final class ReadCommittedTest {
    private static final io.gokafka.transport.grpc.proto.Isolation READ_COMMITTED =
            io.gokafka.transport.grpc.proto.Isolation.ISOLATION_READ_COMMITTED;

    private static final int END = 10;
    private static final int STABLE = 9;

    private final GrpcWorld world = new GrpcWorld(Map.of());

    ReadCommittedTest() {
        byte[] log = log(
                transactional(1, "aborted"),
                plain("a"),
                transactional(2, "b"),
                end(1, false),
                transactional(1, "c"),
                end(1, true),
                transactional(2, "d"),
                end(2, true),
                plain("e"),
                transactional(1, "open"));
        world.broker.answersWith(request -> CompletableFuture.completedFuture(answer((Fetch) request, log)));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSUME_FORMAT_RECORDS", "CONSUME_FORMAT_BATCHES"})
    void recordsOfAbortedAndOpenTransactionsAreLeftOut(ConsumeFormat format) {
        ConsumeRequest.Builder request = request().setFormat(format).setIsolation(READ_COMMITTED);
        assertEquals(List.of("a", "b", "c", "d", "e"), values(request));
    }

    /** A request for more than the broker's limit is replaced by one for less. */
    @Test
    void isolationIsKeptWhateverSizeIsAskedFor() {
        FetchResponse answer = LogGrpc.newBlockingStub(world.channel)
                .fetch(FetchRequest.newBuilder()
                        .addPartitions(FetchPartition.newBuilder().setTopic("t"))
                        .setMaxBytes(Integer.MAX_VALUE)
                        .setIsolation(READ_COMMITTED)
                        .build());
        assertEquals(1, answer.getPartitions(0).getAbortedCount());
        assertEquals(STABLE, answer.getPartitions(0).getLastStableOffset());
    }

    @Test
    void allRecordsAreReadWithoutIsolation() {
        assertEquals(List.of("aborted", "a", "b", "c", "d", "e", "open"), values(request()));
    }

    /** The aborted transaction of producer 1 only: producer 2 has none. */
    private static Fetch.Result answer(Fetch fetch, byte[] log) {
        boolean isCommitted = fetch.isolation() == Isolation.READ_COMMITTED;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (RecordBatch batch : RecordBatches.in(ByteBuffer.wrap(log))) {
            if (batch.nextOffset() > fetch.partitions().getFirst().offset()
                    && (!isCommitted || batch.baseOffset() < STABLE)) {
                bytes.writeBytes(bytesOf(batch));
            }
        }
        return new Fetch.Result(List.of(new Fetch.PartitionResult(
                "t",
                0,
                Optional.empty(),
                END,
                0,
                LogSlice.of(ByteBuffer.wrap(bytes.toByteArray())),
                STABLE,
                isCommitted ? List.of(new AbortedTransaction(1, 0)) : List.of(),
                Optional.empty())));
    }

    private List<String> values(ConsumeRequest.Builder request) {
        List<String> values = new ArrayList<>();
        LogGrpc.newBlockingStub(world.channel).consume(request.build()).forEachRemaining(m -> values.addAll(values(m)));
        return values;
    }

    private static List<String> values(ConsumeResponse message) {
        List<String> values = new ArrayList<>();
        message.getRecordsList().forEach(record -> values.add(record.getValue().toStringUtf8()));
        for (RecordBatch batch : RecordBatches.in(message.getBatches().asReadOnlyByteBuffer())) {
            if (!batch.isControl()) {
                for (Record record : batch.records()) {
                    values.add(String.valueOf(record.valueText()));
                }
            }
        }
        return values;
    }

    private static ConsumeRequest.Builder request() {
        return ConsumeRequest.newBuilder().setTopic("t").setOffset(0);
    }

    private static byte[] log(RecordBatch... batches) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < batches.length; i++) {
            batches[i].assign(i, 1);
            bytes.writeBytes(bytesOf(batches[i]));
        }
        return bytes.toByteArray();
    }

    private static byte[] bytesOf(RecordBatch batch) {
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        return bytes;
    }

    private static RecordBatch plain(String value) {
        return new RecordBatchBuilder(100)
                .append(1, null, value.getBytes(StandardCharsets.UTF_8), List.of())
                .build();
    }

    private static RecordBatch transactional(long producer, String value) {
        return new RecordBatchBuilder(100)
                .producer(producer, (short) 0, 0)
                .transactional()
                .append(1, null, value.getBytes(StandardCharsets.UTF_8), List.of())
                .build();
    }

    private static RecordBatch end(long producer, boolean commits) {
        return new TransactionMarker(producer, (short) 0, commits, 1, 1).toBatch(1);
    }
}
