package io.gokafka.tck.objects;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An HTTP proxy with a login. Each tunnel goes to one port on loopback, whatever host the client names. */
final class MockProxy implements AutoCloseable {
    static final String LOGIN = "broker:pass:word";

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Integer> tunnelPorts = ConcurrentHashMap.newKeySet();
    private final int serverPort;

    MockProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    boolean hasTunnelFrom(int port) {
        return tunnelPorts.contains(port);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException _) {
            // Closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            // The client sends nothing after the head until it has the response, so the buffer consumes none of the
            // tunnel's bytes.
            List<String> head = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            if (!head.contains(
                    "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(bytes(LOGIN)))) {
                client.getOutputStream()
                        .write(
                                bytes(
                                        "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
                return;
            }
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
                tunnelPorts.add(server.getLocalPort());
                client.getOutputStream().write(bytes("HTTP/1.1 200 OK\r\n\r\n"));
                Thread.startVirtualThread(() -> copy(server, client));
                copy(client, server);
            }
        } catch (IOException | UncheckedIOException _) {
            // The client has given up.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One end has closed the tunnel.
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
