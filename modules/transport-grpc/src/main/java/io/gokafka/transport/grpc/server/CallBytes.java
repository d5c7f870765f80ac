package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;

/**
 * The bytes that one call holds in its connection's {@link ReceiveBudget.Account}. A message counts from its first byte until a handler
 * takes it over, because even a complete message holds memory as long as the client keeps the call open.
 *
 * <p><b>Threading.</b> Used by the connection's event loop and the call's thread.
 */
final class CallBytes {
    /** The flag and length that precede each message. */
    private static final int PREFIX_BYTES = 5;

    private final ReceiveBudget.Account account;

    /** The sizes of complete messages that have not been parsed yet. */
    private final Queue<Long> whole = new ArrayDeque<>(4);

    private long held;
    private long parsed;
    private long sizeOfLastParsed;
    private boolean hasWholeMessage;
    private boolean hasListener;
    private boolean hasEnded;

    CallBytes(ReceiveBudget.Account account) {
        this.account = account;
    }

    synchronized void received(int bytes) {
        if (!hasEnded) {
            held += bytes;
            account.received(bytes);
        }
    }

    synchronized void messageEnded(long bytes) {
        whole.add(PREFIX_BYTES + bytes);
        hasWholeMessage = true;
        account.messageEnded();
    }

    /** Records that the next complete message is being parsed. */
    synchronized void parsing() {
        sizeOfLastParsed = Objects.requireNonNullElse(whole.poll(), 0L);
        parsed += sizeOfLastParsed;
    }

    /** Records the decompressed size of the message being parsed. Throws {@link RequestException} if there is no room for it. */
    synchronized void decompressedTo(long bytes) {
        long more = bytes - sizeOfLastParsed;
        if (more > 0 && !hasEnded) {
            sizeOfLastParsed = bytes;
            parsed += more;
            held += more;
            if (!account.decompressed(more)) {
                throw new RequestException(
                        ErrorCode.OVERLOADED,
                        "in-flight requests are using all the memory that grpc-max-in-flight-bytes allows: try again later");
            }
        }
    }

    /** Records that a handler has taken over the parsed messages. */
    synchronized void takenOver() {
        release(Math.min(parsed, held));
        parsed = 0;
    }

    /** From now on, messages may be queued for the call's thread, even after the stream has closed. */
    synchronized void listening() {
        hasListener = true;
    }

    synchronized void streamClosed() {
        if (!hasListener) {
            callEnded();
        }
    }

    synchronized void callEnded() {
        hasEnded = true;
        release(held);
    }

    private void release(long bytes) {
        if (bytes > 0) {
            held -= bytes;
            account.release(bytes);
        }
    }

    synchronized long held() {
        return held;
    }

    /** Whether the broker may have executed one of this call's requests. */
    synchronized boolean hasWholeMessage() {
        return hasWholeMessage;
    }
}
