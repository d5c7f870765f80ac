package io.gokafka.consensus.stack;

import io.gokafka.common.time.Deadline;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tracks this broker's outgoing TLS handshakes. A peer cannot respond until its handshake completes, so short response timeouts start only
 * afterwards. A dead peer refuses the connection, so no handshake delays the detection of its failure.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerHandshakes {
    /** The most that a response timeout is postponed, because a frozen peer accepts connections but never completes a handshake. */
    static final Duration ALLOWANCE = Duration.ofSeconds(1);

    private record Handshake(SocketAddress peer, Future<?> end) {}

    private final Set<Handshake> underWay = ConcurrentHashMap.newKeySet();

    /** Tracks a handshake until its future completes. The future fails if the handshake does. */
    void add(SocketAddress peer, CompletableFuture<?> end) {
        Handshake handshake = new Handshake(peer, end);
        underWay.add(handshake);
        var _ = end.whenComplete((_, _) -> underWay.remove(handshake));
    }

    /**
     * Waits for {@link #ALLOWANCE}, unless no handshake with the peer is under way or the handshake fails. A success does not end the wait:
     * when both brokers connect at once, the peer may close this connection in favour of its own, which is not ready yet.
     */
    void allowFor(SocketAddress peer) throws InterruptedException {
        Deadline deadline = Deadline.in(ALLOWANCE);
        for (Handshake handshake : underWay) {
            if (handshake.peer().equals(peer) && succeeds(handshake.end(), deadline)) {
                TimeUnit.NANOSECONDS.sleep(deadline.remainingNanos());
            }
        }
    }

    private static boolean succeeds(Future<?> handshake, Deadline deadline) throws InterruptedException {
        try {
            handshake.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException _) {
            return false;
        }
    }

    /** Whether a handshake with any peer is under way. */
    boolean isAnyUnderWay() {
        return !underWay.isEmpty();
    }
}
