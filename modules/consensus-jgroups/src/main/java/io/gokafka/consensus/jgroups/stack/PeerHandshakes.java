package io.gokafka.consensus.jgroups.stack;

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
 * The TLS handshakes that this broker has begun with peers. A peer cannot answer before its handshake has ended, so the short waits for an
 * answer begin after the handshake. A dead peer refuses the connection, and no handshake delays the verdict on it.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerHandshakes {
    /** The longest time by which a wait for an answer is put off. A frozen peer takes connections and never ends a handshake. */
    static final Duration ALLOWANCE = Duration.ofSeconds(1);

    private record Handshake(SocketAddress peer, Future<?> end) {}

    private final Set<Handshake> underWay = ConcurrentHashMap.newKeySet();

    /** Notes a handshake until its future completes. The future fails when the handshake does. */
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
        long deadline = System.nanoTime() + ALLOWANCE.toNanos();
        for (Handshake handshake : underWay) {
            if (handshake.peer().equals(peer) && succeeds(handshake.end(), deadline)) {
                TimeUnit.NANOSECONDS.sleep(deadline - System.nanoTime());
            }
        }
    }

    private static boolean succeeds(Future<?> handshake, long deadline) throws InterruptedException {
        try {
            handshake.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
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
