package io.gokafka.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Produce;
import io.gokafka.tck.consensus.Await;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients on slow links hold up themselves only. */
@Timeout(60)
class SlowClientsTest {
    private static final int LARGE = 3 << 20;
    private static final int PIECE = 1 << 10;
    private static final long PAUSE_NANOS = 20_000_000; // 50 KB/s

    /** Sends a large request over a link that takes a minute for it. */
    private static final class SlowLink {
        private final RawClient client;
        private final AtomicBoolean open = new AtomicBoolean(true);
        private final AtomicInteger sent = new AtomicInteger();
        private final Thread sender;

        SlowLink(KafkaWorld world) {
            client = world.connect();
            client.send(ByteBuffer.allocate(6)
                    .putInt(LARGE)
                    .putShort(ApiKeys.PRODUCE.id)
                    .array());
            sender = Thread.ofVirtual().start(this::send);
        }

        private void send() {
            try {
                while (open.get()) {
                    client.send(new byte[PIECE]);
                    sent.addAndGet(PIECE);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (UncheckedIOException _) {
                open.set(false); // the server has ended it
            }
        }

        void end() throws InterruptedException {
            open.set(false);
            sender.join();
            client.close();
        }
    }

    private static void produces(RawClient client, int correlation, int bytes) {
        byte[] records = ListenerTest.batch(new byte[bytes]);
        client.send(RawClient.frame((short) 9, correlation, ListenerTest.produce(-1, records)));
        client.receive(correlation, ApiKeys.PRODUCE, (short) 9, new ProduceResponseData());
    }

    @Test
    void largeRequestsOverSlowLinksKeepNobodyElseWaiting() throws Exception {
        Map<String, String> settings = Map.of("kafka-max-in-flight-bytes", "8MiB", "kafka-max-request-bytes", "4MiB");
        List<SlowLink> slow = new ArrayList<>();
        try (KafkaWorld world = new KafkaWorld(settings);
                RawClient fast = world.connect()) {
            world.broker.answersWith(_ -> CompletableFuture.completedFuture(new Produce.Result(0, 0)));
            for (int i = 0; i < 20; i++) {
                slow.add(new SlowLink(world));
            }
            Await.until(
                    "all have sent enough to be known",
                    () -> slow.stream().allMatch(link -> link.sent.get() > 24 << 10));
            int correlation = 0;
            long begun = System.nanoTime();
            for (int bytes : new int[] {100, 10_000, 100_000, 1_000_000, LARGE}) {
                produces(fast, ++correlation, bytes);
                try (RawClient newcomer = world.connect()) {
                    produces(newcomer, correlation, bytes);
                }
            }
            assertEquals(10, world.broker.received().size());
            assertTrue(System.nanoTime() - begun < 4_000_000_000L, "before any slow one was cut off");
        } finally {
            for (SlowLink link : slow) {
                link.end();
            }
        }
    }
}
