package io.gokafka.broker.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HttpBootstrapTest {
    @Test
    void addressesComeFromAStatusServer() throws Exception {
        try (HttpServer server = TestStatus.serve(TestStatus.ANY_PORT, new TestStatus(), Security.OFF)) {
            assertEquals(
                    Optional.of(List.of(HostPort.parse("[::1]:9092"), HostPort.parse("[::1]:9091"))),
                    HttpBootstrap.ask(server.boundAddress(), "grpc", Optional.empty()));
            assertEquals(Optional.of(List.of()), HttpBootstrap.ask(server.boundAddress(), "none", Optional.empty()));
        }
    }

    @Test
    void portThatSpeaksHttp2IsNoStatusServer() throws Exception {
        byte[] settingsFrame = {0, 0, 0, 4, 0, 0, 0, 0, 0};

        // It would keep the connection open: the first bytes must be enough.
        assertEquals(Optional.empty(), answerOf(settingsFrame, false));
    }

    @Test
    void otherWebServersAndBrokenOnesAreNoStatusServers() throws Exception {
        assertEquals(Optional.empty(), answerOf(ascii("HTTP/1.1 404 Not Found\r\n\r\nnode1 a:1\n"), true));
        assertEquals(
                Optional.empty(),
                answerOf(ascii("HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n\r\n<html>hello</html>"), true));
        assertEquals(Optional.empty(), answerOf(ascii("HTTP/1.1 200 OK\r\n"), true));
        assertEquals(Optional.empty(), answerOf(ascii("SSH-2.0-OpenSSH\r\n"), false));
        assertEquals(Optional.empty(), answerOf(new byte[0], true));
    }

    @Test
    void redirectIsNotFollowed() throws Exception {
        try (HttpServer server = TestStatus.serve(TestStatus.ANY_PORT, new TestStatus(), Security.OFF)) {
            String redirect =
                    "HTTP/1.1 302 Found\r\nLocation: http://" + server.boundAddress() + "/cluster?format=text\r\n\r\n";
            assertEquals(Optional.empty(), answerOf(ascii(redirect), true));
        }
    }

    @Test
    void silentPortCostsNoMoreThanTheTimeout() throws Exception {
        long start = System.nanoTime();

        assertThrows(SocketTimeoutException.class, () -> answerOf(new byte[0], false));

        assertTrue(Duration.ofNanos(System.nanoTime() - start).compareTo(HttpBootstrap.TIMEOUT.multipliedBy(3)) < 0);
    }

    @Test
    void portThatNothingListensOnFailsAndUnknownHostIsEmpty() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }

        assertThrows(
                ConnectException.class,
                () -> HttpBootstrap.ask(new HostPort("127.0.0.1", port), "grpc", Optional.empty()));
        assertEquals(
                Optional.empty(),
                HttpBootstrap.ask(HostPort.parse("no-such-host.invalid:1"), "grpc", Optional.empty()));
    }

    /** Asks a server that answers with these bytes, and then closes the connection or keeps it. */
    private static Optional<List<HostPort>> answerOf(byte[] bytes, boolean closes) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                while (!server.isClosed()) { // the client retries once if it gets no response
                    serve(server, bytes, closes);
                }
            });
            return HttpBootstrap.ask(new HostPort("127.0.0.1", server.getLocalPort()), "grpc", Optional.empty());
        }
    }

    private static void serve(ServerSocket server, byte[] bytes, boolean closes) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(bytes);
            if (closes) {
                socket.shutdownOutput();
            }
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            // The client has what it wanted.
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
