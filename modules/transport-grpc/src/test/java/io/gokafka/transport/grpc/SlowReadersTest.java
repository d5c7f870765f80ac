package io.gokafka.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordCodecs;
import io.gokafka.tck.consensus.Await;
import io.gokafka.transport.grpc.proto.ConsumeRequest;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.gokafka.transport.grpc.proto.LogGrpc;
import io.gokafka.transport.grpc.proto.Record;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Consume streams whose clients stop reading, on batches that are small where they are stored and unfold to ten megabytes. */
@Timeout(120)
@Tag("slow")
final class SlowReadersTest {
    private static final int LENGTH = 8; // where it is in a batch
    private static final int ATTRIBUTES = 21;

    private static final int MEGABYTE = 1_000_000;
    private static final int RECORDS = 10;
    private static final int BATCHES = 3;
    private static final int READERS = 20;
    private static final List<Long> ALL =
            LongStream.range(0, RECORDS * BATCHES).boxed().toList();

    private final GrpcWorld world = new GrpcWorld(Map.of("grpc-max-in-flight-bytes", "16MiB"));
    private final ManagedChannel slow = world.connect();
    private final LogInMemory log = new LogInMemory();

    SlowReadersTest() {
        world.broker.answersWith(log::answer);
        IntStream.range(0, BATCHES).forEach(_ -> log.append(batch()));
    }

    @AfterEach
    void close() {
        slow.shutdownNow();
        world.close();
    }

    @Test
    void keepNoMemoryAndHoldUpNobody() {
        long before = usedMemory();
        List<Reader> readers =
                IntStream.range(0, READERS).mapToObj(_ -> new Reader()).toList();
        readers.forEach(reader -> LogGrpc.newStub(slow).consume(request(), reader));
        Await.until("each has read a message", () -> readers.stream().noneMatch(r -> r.offsets.isEmpty()));

        List<Long> fast = new ArrayList<>();
        LogGrpc.newBlockingStub(world.channel).consume(request()).forEachRemaining(m -> fast.addAll(offsets(m)));
        assertEquals(ALL, fast);
        Await.until(
                "less is held than half of what their batches unfold to",
                () -> usedMemory() - before < (long) READERS * RECORDS * MEGABYTE / 2);

        readers.getFirst().goOn();
        assertEquals(ALL, readers.getFirst().end.join());
    }

    private static long usedMemory() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static ConsumeRequest request() {
        return ConsumeRequest.newBuilder().setTopic("t").build();
    }

    private static List<Long> offsets(ConsumeResponse message) {
        return message.getRecordsList().stream().map(Record::getOffset).toList();
    }

    /** Its checksum is wrong, as only clients look at that. */
    private static RecordBatch batch() {
        RecordBatchBuilder builder = new RecordBatchBuilder(RECORDS * MEGABYTE);
        IntStream.range(0, RECORDS).forEach(_ -> builder.append(1, null, new byte[MEGABYTE], List.of()));
        ByteBuffer plain = builder.build().buffer();
        ByteBuffer records = RecordCodecs.compress(
                Compression.GZIP, plain.slice(RecordBatch.HEADER_SIZE, plain.limit() - RecordBatch.HEADER_SIZE));
        ByteBuffer batch = ByteBuffer.allocate(RecordBatch.HEADER_SIZE + records.remaining());
        batch.put(plain.limit(RecordBatch.HEADER_SIZE)).put(records).flip();
        batch.putInt(LENGTH, batch.limit() - LENGTH - Integer.BYTES);
        batch.putShort(ATTRIBUTES, (short) Compression.GZIP.code());
        return RecordBatch.at(batch);
    }

    /** Takes one message, and the others when it is told to. */
    private static final class Reader implements ClientResponseObserver<ConsumeRequest, ConsumeResponse> {
        final List<Long> offsets = new CopyOnWriteArrayList<>();
        final CompletableFuture<List<Long>> end = new CompletableFuture<>();
        private final CompletableFuture<ClientCallStreamObserver<ConsumeRequest>> call = new CompletableFuture<>();

        void goOn() {
            call.join().request(Integer.MAX_VALUE);
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<ConsumeRequest> started) {
            started.disableAutoRequestWithInitial(1);
            call.complete(started);
        }

        @Override
        public void onNext(ConsumeResponse message) {
            offsets.addAll(SlowReadersTest.offsets(message));
        }

        @Override
        public void onError(Throwable error) {
            end.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            end.complete(offsets);
        }
    }
}
