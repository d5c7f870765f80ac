package io.gokafka.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.tck.transport.ScriptedBroker;
import io.gokafka.transport.grpc.proto.LogGrpc;
import io.gokafka.transport.grpc.proto.ProduceRequest;
import io.gokafka.transport.grpc.proto.ProduceResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The memory of messages that have not arrived whole, or whose calls have not gone on. A user has 2 MiB, and 4 MiB more for one turn. */
@Timeout(60)
final class UnfinishedMessagesTest {
    private static final Produce.Result STORED = new Produce.Result(5, 0);
    private static final byte[] MESSAGE = ProduceRequests.batchOf(500_000).toByteArray();

    private final ScriptedBroker broker = new ScriptedBroker();
    private final Transport server = new GrpcTransportProvider()
            .start(new TransportContext(
                    broker,
                    new Settings(Map.of(
                            "transports", "grpc", "grpc-addr", "127.0.0.1:0", "grpc-max-in-flight-bytes", "4MiB")),
                    4 << 20,
                    TopicDirectory.EMPTY,
                    Security.OFF,
                    InstantSource.system()));
    private final List<AutoCloseable> clients = new ArrayList<>();

    @BeforeEach
    void answer() {
        broker.answers(STORED);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        server.close();
    }

    @Test
    @Tag("slow")
    void clientThatFinishesNoCallIsNotReadAndThenLosesCalls() throws Exception {
        RawHttp2 greedy = connect();
        AtomicInteger sent = new AtomicInteger();
        Thread.startVirtualThread(() -> {
            try {
                for (int i = 0; i < 400; i++) {
                    greedy.call(2 * i + 1);
                    greedy.message(2 * i + 1, MESSAGE, 0); // a whole message waits for the end of its call
                    sent.incrementAndGet();
                }
            } catch (IOException _) {
                // The test has ended.
            }
        });

        int newestRead = greedy.await(RawHttp2.RST_STREAM) / 2 + 1;

        assertTrue(newestRead * MESSAGE.length < 7 << 20, newestRead + " calls were read");
        assertTrue(sent.get() < 400);
        greedy.socket().close();
        produce(client(), 3 << 20).join();
    }

    @Test
    void smallFramesDoNotHoldTheBuffersThatTheyCameIn() throws IOException {
        RawHttp2 sly = connect();
        sly.call(1);
        sly.message(1, new byte[3 << 20], 3 << 20);
        long before = directBytes();

        for (int i = 0; i < 1500; i++) {
            sly.send(RawHttp2.DATA, 0, 1, new byte[1024]);
            sly.padding();
        }
        sly.call(3);
        sly.send(RawHttp2.DATA, RawHttp2.END_STREAM, 3, new byte[0]);
        assertEquals(3, sly.await(RawHttp2.HEADERS), "all frames before this call were read");

        long grown = directBytes() - before;
        assertTrue(grown < 16 << 20, grown + " bytes");
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    @Test
    void compressedMessagesCountAsTheyUnfold() throws InterruptedException {
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", server.boundAddress().port())
                .usePlaintext()
                .build();
        clients.add(channel::shutdownNow);
        LogGrpc.LogBlockingStub log = LogGrpc.newBlockingStub(channel).withCompression("gzip");
        ProduceRequest request = ProduceRequests.batchOf(2 << 20);
        for (int i = 0; i < 5; i++) {
            var _ = log.produce(request);
        }

        broker.answersWith(_ -> new CompletableFuture<>());
        BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
        for (int i = 0; i < 6; i++) {
            Thread.startVirtualThread(() -> {
                try {
                    var _ = log.produce(request);
                } catch (StatusRuntimeException e) {
                    refusals.add(String.valueOf(e.getMessage()));
                }
            });
        }

        String first = refusals.take();
        assertTrue(first.contains("in-flight requests are using all the memory"), first);
    }

    @Test
    void producersThatSendMoreThanTheLimitAtOnceTakeTurnsAndLoseNothing() {
        List<CompletableFuture<Produce.Result>> answers = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            ClientTransport client = client();
            for (int batch = 0; batch < 3; batch++) {
                answers.add(produce(client, 2 << 20));
            }
        }

        answers.forEach(answer -> assertEquals(STORED, answer.join()));
    }

    @Test
    void manyLargeCallsOfOneConnectionAllEnd() throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", server.boundAddress().port())
                .usePlaintext()
                .disableRetry()
                .build();
        clients.add(channel::shutdownNow);
        List<ProduceRequest> requests = List.of(
                ProduceRequests.batchOf(20_000), ProduceRequests.batchOf(500_000), ProduceRequests.batchOf(3 << 20));
        List<Future<ProduceResponse>> calls = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            calls.add(LogGrpc.newFutureStub(channel).produce(requests.get(i % 3)));
        }
        calls.remove(2).cancel(true);
        calls.remove(40).cancel(true);

        for (Future<ProduceResponse> call : calls) {
            assertEquals(STORED.baseOffset(), call.get().getBaseOffset());
        }
    }

    private RawHttp2 connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", server.boundAddress().port());
        clients.add(socket);
        return RawHttp2.greet(socket);
    }

    private ClientTransport client() {
        ClientTransport client = new GrpcClientTransportProvider().open(Settings.defaults());
        clients.add(client);
        return client;
    }

    private CompletableFuture<Produce.Result> produce(ClientTransport client, int bytes) {
        return client.broker(server.boundAddress()).submit(ProduceRequests.of(0, bytes), RequestContext.LOCAL);
    }
}
