package io.gokafka.broker.feature.management.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.http.Delivery;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.search.AnyCase;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What one client can make the console do. The inputs take milliseconds in linear time, and many minutes in quadratic time. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientWorkTest {
    private record TlsPeer(String remote, Optional<SSLSession> tls) implements HttpRequest.Peer {
        @Override
        public void loggedIn(Session session) {}

        @Override
        public <T> T compute(Supplier<T> work) {
            return work.get();
        }

        @Override
        public Delivery delivery() {
            throw new UnsupportedOperationException();
        }
    }

    private final TlsPeer peer;

    ClientWorkTest() throws NoSuchAlgorithmException {
        peer = new TlsPeer(
                "127.0.0.1:1",
                Optional.of(SSLContext.getDefault().createSSLEngine().getSession()));
    }

    private HttpRequest request(String query, String authorization) {
        return new HttpRequest(
                "GET", "/", query, false, Map.of("authorization", authorization), () -> new byte[0], peer);
    }

    @Test
    void queryIsParsedInLinearTime() {
        String query =
                IntStream.range(0, 200_000).mapToObj(i -> "a&" + i + "=%").collect(Collectors.joining("&"));

        assertEquals(
                200_000, Fields.of(request(query, ""), new byte[0]).values().size());
    }

    @Test
    void searchInAnyCaseTakesLinearTime() {
        assertFalse(new AnyCase("x").test("İΣ".repeat(1_000_000)));
        assertFalse(new AnyCase("a".repeat(500_000) + "b").test("a".repeat(4_000_000)));
        assertTrue(new AnyCase("ab".repeat(500) + "c").test("AB".repeat(100_000) + "Cab"));
        assertTrue(new AnyCase("οδος istanbul").test("in ΟΔΟΣ İSTANBUL"));
    }

    @Test
    void manyLoginsOfOneUserEndOnlyItsOwnTokens() throws InterruptedException {
        BrowserSessions visits = new BrowserSessions(
                new BrokerId("node1"),
                List::of,
                (_, _) -> {
                    throw new AssertionError("asks another broker");
                },
                InstantSource.system());
        String ofAdmin = visits.begin(request("", ""), () -> "admin");
        String first = visits.begin(request("", ""), () -> "greedy");
        for (int i = 0; i < BrowserSessions.MAX_SESSIONS; i++) {
            var _ = visits.begin(request("", ""), () -> "greedy");
        }

        assertEquals("admin", visits.find(request("", ofAdmin)).orElseThrow().user());
        assertThrows(RequestException.class, () -> visits.find(request("", first)));
    }
}
