package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Security;
import io.gokafka.api.tls.TlsSocket;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** One connection with one request, plain or over TLS. For one thread; its peer may be slow, silent or hostile. */
final class HttpConnection {
    private static final String NO_HTTP =
            "this is no HTTP/1.1 request; this port answers /health/live, /health/ready and /cluster over HTTP";

    private final TlsSocket socket;
    private final Security security;
    private final ScheduledExecutorService timer;
    private final StatusHandler handler;
    private final Semaphore memory;

    HttpConnection(
            TlsSocket socket,
            Security security,
            ScheduledExecutorService timer,
            StatusHandler handler,
            Semaphore memory) {
        this.memory = memory;
        this.socket = socket;
        this.security = security;
        this.timer = timer;
        this.handler = handler;
    }

    /**
     * Reads the request and answers it. The caller closes the socket.
     *
     * @param mayAnswer says whether to answer, once the head of a request has been read
     */
    void serve(BooleanSupplier mayAnswer) throws IOException {
        socket.setTcpNoDelay(true);
        HttpRequest.Peer peer = new HttpRequest.Peer(socket.remote(), within(HttpLimits.REQUEST_TIME, this::handshake));
        InputStream in = new BufferedInputStream(socket.getInputStream());
        String head = within(HttpLimits.REQUEST_TIME, () -> readHead(in));
        if (head.isEmpty() || !mayAnswer.getAsBoolean()) {
            return; // a port check, or closed to make room
        }
        Optional<HttpRequest> request = HttpRequest.parse(head, peer).map(bare -> bare.with(() -> readBody(bare, in)));
        boolean isWhole = isWhole(head) && head.lines().count() <= HttpLimits.MAX_HEADERS + 2;
        HttpAnswer answer =
                request.isPresent() && isWhole ? handler.answer(request.get()) : refusal(request.isPresent());
        int mebibytes = (int)
                Math.min(HttpLimits.ANSWER_MEBIBYTES, (answer.body().length + (3L << 18)) >> 20); // 0 below 256 KiB
        boolean hasMemory = memory.tryAcquire(mebibytes);
        try {
            answer = hasMemory
                    ? answer
                    : HttpAnswer.error("503 Service Unavailable", "too many large answers are on their way; try again");
            send(
                    answer,
                    !head.startsWith("HEAD "),
                    isWhole && request.filter(HttpRequest::isGet).isPresent());
        } finally {
            memory.release(hasMemory ? mebibytes : 0);
        }
    }

    private void send(HttpAnswer answer, boolean withBody, boolean allIsRead) throws IOException {
        within(HttpLimits.ANSWER_TIME, () -> {
            answer.writeTo(socket.getOutputStream(), withBody);
            socket.shutdownOutput();
            // A connection that is closed while bytes of the peer are unread may take the answer with it.
            return allIsRead ? 0 : socket.getInputStream().skip(HttpLimits.MAX_DRAINED_BYTES);
        });
    }

    private byte[] readBody(HttpRequest request, InputStream in) {
        if (!request.header("transfer-encoding").isEmpty()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "a body needs the header Content-Length; chunks are not read");
        }
        if (request.length() > HttpLimits.MAX_BODY_BYTES) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE, "a request may have 2 MiB; write larger records by 'gokafka produce'");
        }
        try {
            return within(HttpLimits.ANSWER_TIME, () -> {
                if (request.header("expect").equalsIgnoreCase("100-continue")) {
                    socket.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
                }
                return in.readNBytes((int) request.length());
            });
        } catch (IOException e) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "the body did not arrive: " + e.getMessage());
        }
    }

    private Optional<SSLSession> handshake() throws IOException {
        if (security.tls().isEmpty() || !socket.beginsWithTls()) {
            return Optional.empty();
        }
        SSLEngine engine = security.tls().get().acceptClient();
        engine.setWantClientAuth(true);
        try {
            return Optional.of(socket.handshake(engine));
        } catch (SSLException e) {
            security.handshakeFailed(socket.remote(), e);
            throw e;
        }
    }

    private static HttpAnswer refusal(boolean isHttp) {
        return isHttp
                ? HttpAnswer.error(
                        "431 Request Header Fields Too Large",
                        "a request may have " + HttpLimits.MAX_HEADERS + " headers, and " + HttpLimits.MAX_HEAD_BYTES
                                + " bytes with them")
                : HttpAnswer.error("400 Bad Request", NO_HTTP);
    }

    /** Reads to the empty line, the end of the stream or the limit. A client of another protocol may send nothing more until it is answered. */
    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            head.append((char) next);
            boolean couldBeHttp = head.charAt(0) >= 'A' && head.charAt(0) <= 'Z';
            if (!couldBeHttp
                    || head.length() == HttpLimits.MAX_HEAD_BYTES
                    || (next == '\n' && isWhole(head.substring(Math.max(0, head.length() - 3))))) {
                break;
            }
        }
        return head.toString();
    }

    private static boolean isWhole(String head) {
        return head.endsWith("\n\r\n") || head.endsWith("\n\n");
    }

    /** Something that may block. */
    private interface Step<T> {
        T run() throws IOException;
    }

    /** Closes the socket, and so ends the step, when it takes too long. */
    private <T> T within(Duration time, Step<T> step) throws IOException {
        ScheduledFuture<?> end = timer.schedule(this::close, time.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return step.run();
        } finally {
            end.cancel(false);
        }
    }

    private void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed as far as we are concerned.
        }
    }
}
