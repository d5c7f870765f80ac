package io.gokafka.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Fetch;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.tck.consensus.Await;
import io.gokafka.transport.grpc.proto.FetchPartition;
import io.gokafka.transport.grpc.proto.FetchRequest;
import io.gokafka.transport.grpc.proto.FetchResponse;
import io.gokafka.transport.grpc.proto.LogGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that fetch, and then stop reading: large answers take memory until they are taken. */
@Timeout(60)
final class SlowFetchersTest {
    private static final int WANTED = 8 << 20;
    private static final FetchRequest REQUEST = FetchRequest.newBuilder()
            .addPartitions(FetchPartition.newBuilder().setTopic("t"))
            .setMaxBytes(WANTED)
            .build();

    private final GrpcWorld world = new GrpcWorld(Map.of("grpc-max-in-flight-bytes", "16MiB"));
    private final List<ManagedChannel> slow = new ArrayList<>();

    SlowFetchersTest() {
        world.broker.answersWith(request ->
                CompletableFuture.completedFuture(new Fetch.Result(List.of(new Fetch.PartitionResult(
                        "t",
                        0,
                        Optional.empty(),
                        5,
                        0,
                        LogSlice.of(ByteBuffer.allocate(((Fetch) request).maxBytes())))))));
    }

    @AfterEach
    void close() {
        slow.forEach(ManagedChannel::shutdownNow);
        world.close();
    }

    private static int fetch(ManagedChannel channel) {
        return LogGrpc.newBlockingStub(channel)
                .fetch(REQUEST)
                .getPartitions(0)
                .getBatches()
                .size();
    }

    @Test
    void answersGrowAsTheyAreTaken() {
        int first = fetch(world.channel);
        Await.until("a fast client gets more", () -> fetch(world.channel) > 8 * first);
    }

    @Test
    void leaveAnswersToTheOthers() {
        for (int i = 0; i < 20; i++) {
            ManagedChannel channel = world.connect();
            slow.add(channel);
            fetch(channel);
            fetch(channel);
            fetch(channel);
            int before = world.broker.received().size();
            ClientCall<FetchRequest, FetchResponse> stopped =
                    channel.newCall(LogGrpc.getFetchMethod(), CallOptions.DEFAULT);
            stopped.start(new ClientCall.Listener<>() {}, new Metadata());
            stopped.sendMessage(REQUEST);
            stopped.halfClose();
            Await.until("it is answered", () -> world.broker.received().size() > before);
        }
        for (int i = 0; i < 10; i++) {
            assertTrue(fetch(world.channel) > 0);
        }
        assertEquals(20 * 4 + 10, world.broker.received().size());
    }
}
