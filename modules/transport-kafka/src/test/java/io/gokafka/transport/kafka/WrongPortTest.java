package io.gokafka.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.DescribeBroker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that speak another protocol learn in it which port is theirs. */
@Timeout(60)
class WrongPortTest {
    private final KafkaWorld world = new KafkaWorld(Map.of());

    @BeforeEach
    void tellAddresses() {
        Map<String, HostPort> endpoints =
                Map.of("grpc", new HostPort("grpc.example", 9092), "http", new HostPort("http.example", 8080));
        world.broker.answers(new DescribeBroker.Result(
                new BrokerInfo(new BrokerId("one"), 1, endpoints, true),
                "1",
                List.of(),
                Duration.ZERO,
                0,
                0,
                0,
                List.of(),
                List.of()));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void grpcClientGetsSettingsAndAGoAwayWithTheGrpcAddress() {
        ByteBuffer answer = ByteBuffer.wrap(answerTo("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));

        assertEquals("", frame(answer, 4));
        String reason = frame(answer, 7).substring(8);
        assertTrue(reason.contains("connect to grpc.example:9092 (grpc-addr)"), reason);
        assertEquals(0, answer.remaining());
    }

    /** The next frame's contents; it has the type and belongs to the connection. */
    private static String frame(ByteBuffer frames, int type) {
        int length = (frames.getShort() & 0xffff) << 8 | (frames.get() & 0xff);
        assertEquals(type, frames.get());
        assertEquals(0, frames.get());
        assertEquals(0, frames.getInt());
        byte[] contents = new byte[length];
        frames.get(contents);
        return new String(contents, StandardCharsets.UTF_8);
    }

    @Test
    void browserGetsAPageWithTheHttpAddress() {
        for (String method : new String[] {"GET", "POST", "DELETE"}) {
            String answer = new String(answerTo(method + " / HTTP/1.1\r\nHost: x\r\n\r\n"), StandardCharsets.UTF_8);
            assertTrue(answer.startsWith("HTTP/1.1 400 Bad Request\r\n"), answer);
            assertTrue(answer.contains("http://http.example:8080 (http-addr)"), answer);
        }
    }

    @Test
    void clientSetToTlsGetsAnAlert() {
        byte[] alert = {21, 3, 3, 0, 2, 2, 40};
        assertArrayEquals(alert, answerTo("\u0016\u0003\u0001\u0000\u0005\u0001\u0000\u0000\u0001\u0003"));
    }

    private byte[] answerTo(String bytes) {
        try (RawClient client = world.connect()) {
            client.send(bytes.getBytes(StandardCharsets.ISO_8859_1));
            return client.rest();
        }
    }
}
