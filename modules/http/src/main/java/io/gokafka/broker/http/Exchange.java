package io.gokafka.broker.http;

import io.gokafka.api.request.RequestException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.QuietException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Converts one request and its response between Jetty's types and ours. Used by one thread at a time. */
final class Exchange {
    private static final System.Logger LOG = System.getLogger(Exchange.class.getName());

    private final Response response;
    private final Callback done;
    private final ClientConnection client;
    private final RequestBody body;
    private final HttpRequest request;
    private boolean stays;

    Exchange(Request from, Response response, Callback done, UserShares bodies) {
        this.response = response;
        this.done = done;
        client = clientOf(from);
        client.lines().handedOn(from.getHeaders().size());
        body = new RequestBody(from, client, bodies);
        request = requestOf(from, body::read);
    }

    static ClientConnection clientOf(Request request) {
        return ClientEndPoint.clientOf(
                request.getConnectionMetaData().getConnection().getEndPoint());
    }

    static HttpRequest requestOf(Request from, Supplier<byte[]> body) {
        Map<String, String> headers = new HashMap<>();
        for (HttpField field : from.getHeaders()) {
            headers.putIfAbsent(field.getLowerCaseName(), Objects.requireNonNullElse(field.getValue(), ""));
        }
        HttpURI target = from.getHttpURI();
        return new HttpRequest(
                from.getMethod(),
                Objects.requireNonNullElse(target.getPath(), ""),
                Objects.requireNonNullElse(target.getQuery(), ""),
                from.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_0,
                headers,
                body,
                clientOf(from));
    }

    boolean hasBody() {
        return !body.isRead();
    }

    Optional<HttpAnswer> answerAtOnce(HttpHandler handler) {
        try {
            return handler.answerAtOnce(request);
        } catch (RuntimeException e) {
            return Optional.of(failure(e));
        }
    }

    /** Sends a small response without blocking. */
    void sendAtOnce(HttpAnswer answer) {
        stays = client.mayStay();
        client.answered(stays);
        putHead(answer, response, stays);
        response.write(true, ByteBuffer.wrap(answer.body()), done);
    }

    /** Sends the {@code ready} response, or else the handler's. Blocks. */
    void serve(Optional<HttpAnswer> ready, HttpHandler handler, UserShares answers) {
        PendingResponse pending = new PendingResponse(client, answers);
        client.answering(pending);
        boolean isSent = false;
        try {
            deliver(ready.isPresent() ? ready.get() : answer(handler, pending), pending);
            body.drain();
            isSent = true;
        } catch (InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "Failed to send the response to " + request + ": " + e);
        } finally {
            pending.release();
            client.answered(stays);
            if (isSent) {
                done.succeeded();
            } else {
                client.close();
                done.failed(new QuietException.Exception("the response was not sent"));
            }
        }
    }

    private void deliver(HttpAnswer answer, PendingResponse pending)
            throws InterruptedException, ExecutionException, TimeoutException {
        boolean fits = pending.reserve(
                answer.body().length + answer.rest().map(BodyParts::heldBytes).orElse(0L));
        boolean isDelivered = false;
        try {
            body.skipIfSmall();
            // A 401 forces the client to reconnect, so that it presents its certificate again.
            stays = !pending.isCallerGone() && body.isRead() && answer.status() != 401 && client.mayStay();
            send(fits ? answer : HttpAnswer.error(503, "too many large responses are in flight; try again"));
            isDelivered = fits;
        } catch (TimeoutException e) {
            client.close(); // first, so that the client cannot get the rest of a response that is undone
            throw e;
        } finally {
            pending.release();
            if (!isDelivered) {
                pending.undo();
            }
        }
    }

    private HttpAnswer answer(HttpHandler handler, PendingResponse pending) throws InterruptedException {
        try {
            return handler.answer(request);
        } catch (RuntimeException e) {
            pending.undo();
            return failure(e);
        } finally {
            body.release();
        }
    }

    private HttpAnswer failure(RuntimeException e) {
        if (e instanceof RequestException refused) {
            return HttpLogin.withChallenge(
                    HttpAnswer.error(
                            HttpAnswer.statusOf(refused.code()),
                            refused.failure().message()),
                    request);
        }
        LOG.log(Level.WARNING, "Failed to handle " + request, e);
        return HttpAnswer.error(500, "internal error; see the broker log for details");
    }

    /** Only time spent waiting for the client counts against the transfer timeout. */
    private void send(HttpAnswer answer) throws InterruptedException, ExecutionException, TimeoutException {
        putHead(answer, response, stays);
        BodyParts rest = answer.rest().filter(BodyParts::hasNext).orElse(null);
        long nanosLeft = sendPart(answer.body(), rest == null, HttpLimits.TRANSFER_TIME.toNanos());
        while (rest != null && rest.hasNext()) {
            byte[] part = client.compute(rest::next);
            nanosLeft = sendPart(part, !rest.hasNext(), nanosLeft);
        }
    }

    /** Writes in slices, because the JDK copies each write into direct memory. Returns the remaining timeout. */
    private long sendPart(byte[] all, boolean isLastPart, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        long nanosLeft = timeoutNanos;
        int sent = 0;
        do {
            ByteBuffer slice = ByteBuffer.wrap(all, sent, Math.min(HttpLimits.SMALL_BYTES, all.length - sent));
            sent += slice.remaining();
            boolean isLast = isLastPart && sent == all.length;
            CompletableFuture<?> written = all.length > HttpLimits.SMALL_BYTES
                    ? client.compute(() -> write(slice, isLast))
                    : write(slice, isLast);
            long began = System.nanoTime();
            var _ = written.get(nanosLeft, TimeUnit.NANOSECONDS);
            nanosLeft -= System.nanoTime() - began;
        } while (sent < all.length);
        return nanosLeft;
    }

    private CompletableFuture<?> write(ByteBuffer slice, boolean isLast) {
        Callback.Completable written = new Callback.Completable();
        response.write(isLast, slice, written);
        return written;
    }

    static void putHead(HttpAnswer answer, Response response, boolean keepsAlive) {
        response.setStatus(answer.status());
        HttpFields.Mutable headers = response.getHeaders();
        if (answer.status() != HttpAnswer.NO_CONTENT) {
            headers.put(HttpHeader.CONTENT_TYPE, answer.type());
            if (answer.rest().isEmpty()) {
                headers.put(HttpHeader.CONTENT_LENGTH, answer.body().length);
            }
        }
        headers.put(HttpHeader.CACHE_CONTROL, "no-store");
        headers.put("X-Content-Type-Options", "nosniff");
        answer.headers().forEach(headers::put);
        if (!keepsAlive) {
            headers.put(HttpFields.CONNECTION_CLOSE);
        }
    }
}
