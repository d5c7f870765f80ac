package io.gokafka.transport.kafka.server;

import io.gokafka.common.port.PortLimits;
import io.gokafka.transport.kafka.api.Api;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.function.IntSupplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Splits a peer's byte stream into requests. Memory for a request is allocated once its size and API are known and enough is available. For
 * a large request, the peer's transfer rate must be known too.
 *
 * <p>Confined to one thread.
 */
final class FrameReader {
    /** The read-ahead size. Most requests fit, so they cost one system call. */
    private static final int AHEAD = 4 << 10;

    /** How much to read from an unknown peer to measure its transfer rate. */
    private static final int BEGINNING = 16 << 10;

    /** The maximum size of one read, because the JDK retains an off-heap buffer of the requested size. */
    private static final int LARGEST_READ = 128 << 10;

    /** The maximum message size before authentication: enough for the largest token plus a header. */
    private static final int BEFORE_LOGIN = PortLimits.TOKEN_BYTES + (4 << 10);

    /** Before authentication, a message's buffer grows by this factor as data arrives. */
    private static final int GROWTH = 8;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ReadableByteChannel channel;
    private final FrameLimits limits;
    private final RequestMemory shared;
    private final Progress progress;
    private final Runnable cutOff;
    private final LinkSpeed speed = new LinkSpeed();
    private final ByteBuffer ahead = ByteBuffer.allocate(AHEAD).flip();

    /** A read that does not fill the buffer has drained the socket. */
    private boolean mayHaveMore;

    /**
     * @param cutOff closes the connection when its slow request is blocking others
     */
    FrameReader(
            ReadableByteChannel channel, FrameLimits limits, RequestMemory budget, Progress progress, Runnable cutOff) {
        this.channel = channel;
        this.limits = limits;
        this.shared = budget;
        this.progress = progress;
        this.cutOff = cutOff;
    }

    /**
     * The next request, or null at the end of the stream.
     *
     * @throws BadRequestException if the request is not acceptable
     */
    @Nullable Frame next() throws IOException, InterruptedException {
        return awaitNext() ? next(shared) : null;
    }

    /** Waits for the first bytes of the next request. Returns false at the end of the stream. */
    boolean awaitNext() throws IOException {
        progress.readingRequest(ahead.hasRemaining());
        return fillAhead(Integer.BYTES + Short.BYTES);
    }

    /** The request's declared size. Call after {@link #awaitNext}. */
    int nextSize() {
        return ahead.getInt(ahead.position());
    }

    /** Whether the request's API key is Produce. Call after {@link #awaitNext}. */
    boolean isProduceNext() {
        return ahead.getShort(ahead.position() + Integer.BYTES) == ApiKeys.PRODUCE.id;
    }

    /**
     * Like {@link #awaitNext}, but non-blocking: whether a complete Produce request of at most {@code maxBytes} has arrived.
     *
     * @param arrived returns the number of bytes that can be read from the channel without blocking
     */
    boolean hasWholeProduce(int maxBytes, IntSupplier arrived) throws IOException {
        long known = (long) ahead.remaining() + (mayHaveMore ? arrived.getAsInt() : 0);
        return known >= Integer.BYTES + Short.BYTES
                && awaitNext()
                && isProduceNext()
                && nextSize() <= Math.min(maxBytes, known - Integer.BYTES);
    }

    /** Like {@link #next()}, but takes memory from the given budget. Call after {@link #awaitNext}. */
    @Nullable Frame next(RequestMemory budget) throws IOException, InterruptedException {
        int size = ahead.getInt();
        Api<?> api = limits.check(size, ahead.getShort(ahead.position()));
        long weight = FrameLimits.weight(api, size);
        if (size > BEGINNING && !(speed.isKnown() && budget.isAtOnce(weight, speed.timeFor(size)))) {
            return begin(api, size, weight, budget);
        }
        return fill(api, NOTHING, size, take(budget, weight));
    }

    /** Like {@link #next}, but for an unauthenticated client. Takes no memory from the shared budget. */
    @Nullable Frame nextBeforeLogin() throws IOException, InterruptedException {
        if (fillAhead(Integer.BYTES) && nextSize() > BEFORE_LOGIN) {
            refuseLargeLogin();
        }
        ByteBuffer bytes = nextSmall();
        if (bytes == null) {
            return null;
        }
        return new Frame(limits.check(bytes.limit(), bytes.getShort(0)), bytes, take(shared, 0));
    }

    /** Returns normally unless the request is SaslAuthenticate. The first bytes of TLS or HTTP read as a size of 16 MiB or more. */
    private void refuseLargeLogin() throws IOException {
        if (nextSize() >> 24 == 0
                && fillAhead(Integer.BYTES + Short.BYTES)
                && ahead.getShort(ahead.position() + Integer.BYTES) == ApiKeys.SASL_AUTHENTICATE.id
                && fillAhead(Integer.BYTES + FrameLimits.MIN_BYTES)) {
            int size = ahead.getInt();
            ahead.getShort();
            throw new LargeLoginException(size, ahead.getShort(), ahead.getInt());
        }
    }

    /** The next authentication message, without its size prefix; null at the end of the stream. */
    @Nullable ByteBuffer nextSmall() throws IOException {
        if (!fillAhead(Integer.BYTES)) {
            return null;
        }
        int size = ahead.getInt();
        if (size < Short.BYTES || size > BEFORE_LOGIN) {
            throw new BadRequestException(
                    "invalid message size of " + size + " bytes: the maximum before authentication is " + BEFORE_LOGIN);
        }
        ByteBuffer bytes = NOTHING;
        do {
            int capacity = Math.min(size, Math.max(AHEAD, bytes.capacity() * GROWTH));
            bytes = ByteBuffer.allocate(capacity).put(bytes);
            if (!fill(bytes)) {
                return null;
            }
            bytes.flip();
        } while (bytes.limit() < size);
        return bytes;
    }

    /** Uses the first bytes to decide whether the request will arrive quickly or must wait for its turn. */
    private @Nullable Frame begin(Api<?> api, int size, long weight, RequestMemory budget)
            throws IOException, InterruptedException {
        ByteBuffer beginning = ByteBuffer.allocate(BEGINNING);
        try (RequestMemory.Share _ = take(budget, BEGINNING)) {
            if (!fill(beginning)) {
                return null;
            }
        } finally {
            progress.keepsMemory(false);
        }
        Duration expected = speed.timeFor(size - BEGINNING);
        return fill(
                api,
                beginning.flip(),
                size,
                budget.isAtOnce(weight, expected) ? take(budget, weight) : takeInTurn(budget, weight, expected));
    }

    private RequestMemory.Share take(RequestMemory budget, long weight) throws InterruptedException {
        progress.waitingForMemory(true);
        RequestMemory.Share memory = budget.take(weight);
        progress.waitingForMemory(false);
        if (weight > 0) {
            progress.keepsMemory(true);
        }
        return memory;
    }

    private RequestMemory.Share takeInTurn(RequestMemory budget, long weight, Duration expected)
            throws InterruptedException {
        progress.waitingForMemory(true);
        RequestMemory.Share memory = budget.takeInTurn(weight, expected, cutOff);
        progress.waitingForMemory(false);
        return memory;
    }

    private @Nullable Frame fill(Api<?> api, ByteBuffer beginning, int size, RequestMemory.Share memory)
            throws IOException {
        Frame frame = null;
        try {
            if (size > limits.maxKeptBytes()) {
                ByteBuffer trimmed =
                        ProduceTrimmer.read(atMost -> nextPart(beginning, atMost), size, limits.maxKeptBytes());
                frame = new Frame(api, trimmed, memory);
            } else {
                ByteBuffer bytes = ByteBuffer.allocate(size).put(beginning);
                frame = fill(bytes) ? new Frame(api, bytes.flip(), memory) : null;
            }
            progress.readingRequest(false);
            memory.arrived();
            return frame;
        } finally {
            if (memory.bytes() > 0) {
                progress.keepsMemory(false);
            }
            if (frame == null) {
                memory.close();
            }
        }
    }

    /** The next bytes of a request, which are valid until the next read. Those in {@code beginning} come first. */
    private ByteBuffer nextPart(ByteBuffer beginning, int atMost) throws IOException {
        if (!beginning.hasRemaining() && !fillAhead(1)) {
            throw new EOFException("the connection ended in the middle of a request");
        }
        ByteBuffer from = beginning.hasRemaining() ? beginning : ahead;
        ByteBuffer part = from.slice(from.position(), Math.min(atMost, from.remaining()));
        from.position(from.position() + part.remaining());
        return part;
    }

    private boolean fillAhead(int needed) throws IOException {
        while (ahead.remaining() < needed) {
            ahead.compact();
            int read = channel.read(ahead);
            mayHaveMore = !ahead.hasRemaining();
            ahead.flip();
            if (read < 0) {
                return false;
            }
            progress.made();
            progress.readingRequest(true);
        }
        return true;
    }

    private boolean fill(ByteBuffer bytes) throws IOException {
        int there = Math.min(ahead.remaining(), bytes.remaining());
        bytes.put(ahead.slice(ahead.position(), there));
        ahead.position(ahead.position() + there);
        int begun = bytes.position();
        long since = progress.last();
        while (bytes.hasRemaining()) {
            bytes.limit(Math.min(bytes.capacity(), bytes.position() + LARGEST_READ));
            int read = channel.read(bytes);
            bytes.limit(bytes.capacity());
            if (read < 0) {
                return false;
            }
            progress.made();
        }
        speed.measured(bytes.position() - begun, progress.last() - since);
        return true;
    }
}
