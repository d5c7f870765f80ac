package io.gokafka.broker.http;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.Trailers;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;

/** A request body, with a fixed length or chunked. Used by one virtual thread, which leaves all but the smallest to platform threads. */
final class RequestBody {
    private final Request request;
    private final ClientConnection client;
    private final UserShares memory;
    private Optional<UserShares.Share> share = Optional.empty();
    private long count;
    private boolean isRead;
    private boolean isBegun;
    private boolean isBroken;

    RequestBody(Request request, ClientConnection client, UserShares memory) {
        this.request = request;
        this.client = client;
        this.memory = memory;
        isRead = request.getLength() <= 0 && !request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
    }

    /** Whether the whole body has been read. */
    boolean isRead() {
        return isRead;
    }

    /** Blocks until the whole body has arrived. Throws {@link RequestException} if it is too large, too slow or malformed. */
    byte[] read() {
        checkSize(request.getLength());
        long head = headBytes();
        if (head > HttpLimits.SMALL_BYTES) {
            reserve(head);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        readAll(content -> {
            checkSize(count);
            if (head + count > HttpLimits.SMALL_BYTES && share.isEmpty()) {
                reserve(head);
            }
            all.writeBytes(BufferUtil.toArray(content));
        });
        return all.toByteArray();
    }

    private static void checkSize(long bytes) {
        if (bytes > HttpLimits.MAX_BODY_BYTES) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE,
                    "requests are limited to 2 MiB; use 'gokafka produce' for larger records");
        }
    }

    /** The headers stay in memory for as long as the body does, which for a long poll is a minute. */
    private long headBytes() {
        long bytes = 0;
        for (HttpField field : request.getHeaders()) {
            bytes += field.getName().length() + String.valueOf(field.getValue()).length();
        }
        return bytes;
    }

    private void reserve(long head) {
        long length = request.getLength() < 0 ? HttpLimits.MAX_BODY_BYTES : request.getLength();
        share = memory.takeAtOnce(client.user(), head + length);
        if (share.isEmpty()) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "large requests are limited to " + (HttpLimits.BODIES_BYTES >> 20)
                            + " MiB in total, and half of that per user; try again");
        }
    }

    /** Releases the body's memory. */
    void release() {
        share.ifPresent(UserShares.Share::close);
        share = Optional.empty();
    }

    /** Discards a small unread body, so that the connection can be reused. */
    void skipIfSmall() {
        if (request.getLength() >= 0 && request.getLength() <= HttpLimits.SMALL_BYTES) {
            drain();
        }
    }

    /** Discards the rest of the body, because closing a connection with unread data can cause the response to be lost. */
    void drain() {
        boolean waitsForContinue = !isBegun && request.getHeaders().contains(HttpHeader.EXPECT);
        if (isBroken || waitsForContinue) {
            return;
        }
        try {
            readAll(_ -> checkSize(count - HttpLimits.MAX_DRAINED_BYTES));
        } catch (RequestException _) {
            isBroken = true; // the connection is closed after the response
        }
    }

    private void readAll(Consumer<ByteBuffer> taker) {
        Deadline deadline = Deadline.in(HttpLimits.TRANSFER_TIME);
        boolean isCheap = request.getLength() >= 0 && request.getLength() <= HttpLimits.CHEAP_BODY_BYTES;
        while (!isRead) {
            isBegun = true;
            CountDownLatch more = isCheap ? readAvailable(taker) : client.compute(() -> readAvailable(taker));
            try {
                if (!more.await(deadline.remainingNanos(), TimeUnit.NANOSECONDS) || (!isRead && deadline.passed())) {
                    throw broken(
                            "the request body was not received within " + HttpLimits.TRANSFER_TIME.toSeconds() + " s");
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw broken("the request body was not received: the connection is closing");
            }
        }
    }

    /** The returned latch opens when more data is available or the body has ended. */
    private CountDownLatch readAvailable(Consumer<ByteBuffer> taker) {
        for (Content.Chunk chunk = request.read(); chunk != null; chunk = request.read()) {
            take(chunk, taker);
            if (isRead) {
                return new CountDownLatch(0);
            }
        }
        CountDownLatch more = new CountDownLatch(1);
        request.demand(more::countDown);
        return more;
    }

    private void take(Content.Chunk chunk, Consumer<ByteBuffer> taker) {
        if (Content.Chunk.isFailure(chunk)) {
            throw broken(
                    client.lines().isExceeded()
                            ? "a request body can have at most " + HttpLimits.MAX_HEADERS + " trailers"
                            : "the request body is truncated or has malformed chunks");
        }
        try {
            if (chunk instanceof Trailers trailers) {
                client.lines().handedOn(trailers.getTrailers().size());
            } else {
                client.lines().handedOn(chunk.getByteBuffer());
            }
            count += chunk.remaining();
            isRead = chunk.isLast();
            taker.accept(chunk.getByteBuffer());
        } finally {
            chunk.release();
        }
    }

    private RequestException broken(String why) {
        isBroken = true;
        return new RequestException(ErrorCode.INVALID_REQUEST, why);
    }
}
