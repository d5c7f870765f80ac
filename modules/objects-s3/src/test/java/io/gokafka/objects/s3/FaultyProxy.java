package io.gokafka.objects.s3;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stands before an S3 server on loopback, and spoils the next requests. One request for each connection. */
final class FaultyProxy implements AutoCloseable {
    enum Fault {
        NONE,
        STALL,
        /** Sends {@link #WHOLE_ANSWER} without the last byte. */
        STALL_IN_ANSWER,
        LOSE_ANSWER,
        BUSY,
        FLIP_REQUEST,
        /** Responds with {@code abc} for any range, without contacting the server. */
        WHOLE_ANSWER
    }

    private static final String ABC =
            "HTTP/1.1 200 OK\r\nETag: \"abc\"\r\nContent-Length: 3\r\nConnection: close\r\n\r\nabc";
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final int serverPort;

    FaultyProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    void next(Fault... coming) {
        faults.addAll(List.of(coming));
    }

    /** Responds to one more request without asking the server. Each header ends with CRLF. */
    void respond(int status, String headers, String body) {
        responses.add("HTTP/1.1 " + status + " Scripted\r\n" + headers + "Content-Length: " + body.length()
                + "\r\nConnection: close\r\n\r\n" + body);
    }

    boolean hasMadeAllFaults() {
        return faults.isEmpty();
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
            InputStream in = client.getInputStream();
            OutputStream out = client.getOutputStream();
            String head = head(in);
            if (head.contains("100-continue")) {
                out.write(bytes("HTTP/1.1 100 Continue\r\n\r\n"));
            }
            Matcher length = LENGTH.matcher(head);
            byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            Fault fault = Objects.requireNonNullElse(faults.poll(), Fault.NONE);
            String scripted = responses.poll();
            out.write(scripted == null ? answer(fault, head, body) : bytes(scripted));
            if (fault == Fault.STALL || fault == Fault.STALL_IN_ANSWER) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException _) {
            // The client has given up.
        }
    }

    private byte[] answer(Fault fault, String head, byte[] body) throws IOException {
        return switch (fault) {
            case NONE -> forward(head, body);
            case STALL -> new byte[0];
            case BUSY -> bytes("HTTP/1.1 503 Slow Down\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            case WHOLE_ANSWER -> bytes(ABC);
            case STALL_IN_ANSWER -> Arrays.copyOf(bytes(ABC), ABC.length() - 1);
            case LOSE_ANSWER -> Arrays.copyOf(forward(head, body), 0);
            case FLIP_REQUEST -> {
                body[body.length / 2] ^= 1;
                yield forward(head, body);
            }
        };
    }

    private byte[] forward(String head, byte[] body) throws IOException {
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            // One write: a server that refuses a request before the body has arrived resets the connection.
            OutputStream out = new BufferedOutputStream(server.getOutputStream());
            out.write(bytes(head.replaceAll("(?im)^(connection|expect): .*\r\n", "")
                            .stripTrailing() + "\r\nConnection: close\r\n\r\n"));
            out.write(body);
            out.flush();
            return server.getInputStream().readAllBytes();
        }
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
