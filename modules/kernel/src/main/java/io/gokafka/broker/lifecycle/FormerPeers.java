package io.gokafka.broker.lifecycle;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the members of an existing cluster time to make contact before a broker with an empty disk bootstraps a new one. The disk may be a
 * replacement, and members keep probing the addresses of a missing member.
 *
 * <p>Members both send {@link ContactBroker} and connect to the replication address.
 *
 * <p>Threading: confined to the startup thread.
 */
final class FormerPeers implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(FormerPeers.class.getName());
    private static final Duration LOOK = Duration.ofMillis(20);

    private final Duration wait;
    private final BooleanSupplier listening;
    private final BooleanSupplier isAlone;
    private final PeerAnswers own;
    private long listeningSince;
    private @Nullable Thread listener;
    private volatile boolean wasCalled;

    /**
     * Creates an instance that is not listening yet.
     *
     * @param wait the {@code founding-wait} setting
     * @param listening listens on the replication address for that long, and returns whether a broker connected
     * @param isAlone whether no peer can be running, which makes the rest of the wait pointless
     */
    FormerPeers(Duration wait, BooleanSupplier listening, BooleanSupplier isAlone, PeerAnswers own) {
        this.wait = wait;
        this.listening = listening;
        this.isAlone = isAlone;
        this.own = own;
    }

    /** Starts listening on the replication address in the background, at most once. Broker startup continues in the meantime. */
    void listen() {
        if (listener == null && wait.isPositive()) {
            listeningSince = System.nanoTime();
            listener = Thread.ofVirtual().name("former-peers").start(() -> wasCalled = listening.getAsBoolean());
        }
    }

    /** Waits for either kind of contact, and returns whether there was any. The replication address is free afterward. */
    boolean awaitCall() throws InterruptedException {
        if (wait.isZero()) {
            return false;
        }
        listen();
        boolean mayBeCalled = !isAlone.getAsBoolean();
        if (!mayBeCalled) {
            LOG.log(Level.INFO, "Skipping founding-wait because no other broker is running on this machine");
        }
        while (mayBeCalled
                && !isCalled()
                && (System.nanoTime() - listeningSince < wait.toNanos()
                        || Objects.requireNonNull(listener).isAlive())) {
            Thread.sleep(LOOK);
        }
        close();
        return isCalled();
    }

    private boolean isCalled() {
        return wasCalled || own.invitation().isPresent();
    }

    @Override
    public void close() {
        if (listener == null) {
            return;
        }
        listener.interrupt();
        try {
            listener.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
