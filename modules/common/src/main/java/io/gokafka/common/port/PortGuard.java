package io.gokafka.common.port;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.HeapScale;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.function.LongSupplier;

/**
 * The connection admission policy, shared by every port.
 *
 * <ul>
 *   <li>An unauthenticated connection gets {@link PortLimits#loginTime} and {@link PortLimits#BYTES_BEFORE_LOGIN}. Its handshake runs on bounded threads, in
 *       turns with other ports and addresses.
 *   <li>Unauthenticated connections have their own slots, and a new one is always admitted. When all slots are taken, the address with
 *       the most of them loses an old one. A health probe, which never authenticates, therefore always gets in.
 *   <li>Users share {@link PortLimits#connections} slots. When all are taken, the user with the most connections loses its newest
 *       connection to a user with fewer. So one user cannot keep an administrator out.
 *   <li>Brokers need no slot.
 *   <li>Users with no permissions get few requests and bytes: see {@link ConnectionSlot#reserve}.
 * </ul>
 *
 * <p>The guard does no IO and has no thread, so blocking and non-blocking servers can use it:
 *
 * {@snippet :
 * PortGuard guard = new PortGuard(PortLimits.forClients("http-addr", 256), security, AddressLimit.NONE, System::nanoTime);
 * // about once a second:
 * guard.closeOverdue();
 * // for each accepted connection; close the connection when the result is empty:
 * ConnectionSlot admission = guard.admitStranger(remote, endPoint::close).orElseThrow();
 * admission.received(count);      // after each read from the socket
 * admission.handshakes();         // the executor for the tasks of the SSLEngine
 * admission.handshakeDone();
 * admission.loggedIn(session);    // after each login; not for a health probe
 * admission.closed();             // always
 * }
 *
 * <p><b>Threading.</b> Thread-safe, and never blocks.
 */
public final class PortGuard {
    /**
     * Total bytes that unauthenticated connections may send beyond {@link ConnectionSlot#USUAL_BYTES} each. This bounds the memory of unfinished logins. With
     * a heap of 512 MiB, it holds more than 600 logins with the largest token.
     */
    static final long LARGE_LOGINS_BYTES = Math.min(64 << 20, HeapScale.HEAP.scale(32 << 20));

    private record Eviction(ConnectionSlot connection, String why) {}

    private record Slot(String user, Runnable uncount) {}

    private final PortLimits limits;
    private final Security security;
    private final AddressLimit byAddress;
    private int maxConnections;
    private final LongSupplier nanos;

    private final UnprivilegedAllowance withoutRights = new UnprivilegedAllowance();

    // Guarded by this.
    private final UnauthenticatedConnections unauthenticated = new UnauthenticatedConnections();
    private final Groups<String, ConnectionSlot> users = new Groups<>();
    private final Map<ConnectionSlot, Slot> slots = new HashMap<>();
    private long accepted;

    /**
     * Creates a guard.
     *
     * @param security logs why connections are closed
     * @param byAddress {@link Security#connections}, or {@link AddressLimit#NONE} for a port that only probes or brokers use
     * @param nanos a clock like {@link System#nanoTime}
     */
    public PortGuard(PortLimits limits, Security security, AddressLimit byAddress, LongSupplier nanos) {
        this.limits = limits;
        this.security = security;
        this.byAddress = byAddress;
        this.maxConnections = limits.connections();
        this.nanos = nanos;
    }

    /**
     * Admits a connection that has yet to authenticate, possibly evicting another unauthenticated one.
     *
     * @param close closes the connection. It runs at most once, on any thread and possibly before this method returns, and must not block
     * @return empty if the address has too many connections, in which case the caller must close this one
     */
    public Optional<ConnectionSlot> admitUnauthenticated(InetSocketAddress remote, Runnable close) {
        Optional<Runnable> counted = byAddress.admit(remote.getAddress());
        if (counted.isEmpty()) {
            return Optional.empty();
        }
        List<Eviction> evictions = new ArrayList<>();
        ConnectionSlot admission;
        synchronized (this) {
            if (unauthenticated.count() >= limits.strangers()) {
                evictions.add(evict(
                        unauthenticated.toEvict(),
                        "it is the slowest of " + limits.strangers() + " clients authenticating on " + limits.name()));
            }
            admission = new ConnectionSlot(this, remote, accepted++, nanos.getAsLong(), close, counted.get());
            unauthenticated.add(admission);
        }
        close(evictions);
        return Optional.of(admission);
    }

    /**
     * Admits a connection that needs no login, as the user {@code ANONYMOUS}. The connection has no deadline.
     *
     * @param close as for {@link #admitUnauthenticated}
     * @return empty if the port or the address has too many connections, in which case the caller must close this one
     */
    public Optional<ConnectionSlot> admitAnonymous(InetSocketAddress remote, Runnable close) {
        Optional<Runnable> counted = byAddress.admit(remote.getAddress());
        if (counted.isEmpty()) {
            return Optional.empty();
        }
        ConnectionSlot admission;
        synchronized (this) {
            admission = new ConnectionSlot(this, remote, accepted++, nanos.getAsLong(), close, counted.get());
        }
        try {
            admission.loggedIn(Session.ANONYMOUS);
            return Optional.of(admission);
        } catch (RequestException _) {
            admission.closed();
            return Optional.empty();
        }
    }

    /** Closes connections that did not authenticate in time. The owner of the port calls this about once a second. */
    public void closeOverdue() {
        withoutRights.forgetQuietUsers(nanos.getAsLong());
        List<Eviction> evictions;
        synchronized (this) {
            String why = "it did not authenticate on " + limits.name() + " within "
                    + limits.loginTime().toSeconds() + " s";
            evictions = unauthenticated
                    .acceptedUntil(nanos.getAsLong() - limits.loginTime().toNanos())
                    .stream()
                    .map(connection -> evict(connection, why))
                    .toList();
        }
        close(evictions);
    }

    /** Closes all unauthenticated connections without logging, for example when the port closes. */
    public void closeUnauthenticated() {
        List<ConnectionSlot> all;
        synchronized (this) {
            all = unauthenticated.acceptedUntil(nanos.getAsLong());
            all.forEach(this::remove);
        }
        all.forEach(ConnectionSlot::disconnect);
    }

    /** The number of unauthenticated connections. */
    public synchronized int unauthenticatedCount() {
        return unauthenticated.count();
    }

    /** Whether all slots for users are taken. */
    public synchronized boolean isFull() {
        return users.size() >= maxConnections;
    }

    /** Replaces {@link PortLimits#connections} with a value of 1 or more. Open connections are not closed. */
    public synchronized void limitConnections(int max) {
        maxConnections = max;
    }

    PortLimits limits() {
        return limits;
    }

    void loggedIn(ConnectionSlot connection, Session session) {
        List<Eviction> evictions = new ArrayList<>();
        synchronized (this) {
            if (connection.stage() == ConnectionSlot.Stage.CLOSED) {
                throw new RequestException(ErrorCode.UNAVAILABLE, "the connection was closed; reconnect");
            }
            if (!session.isBroker() && !slots.containsKey(connection) && isFull()) {
                evictions.add(makeRoomFor(session.user()));
            }
            releaseSlot(connection);
            connection.advanceTo(ConnectionSlot.Stage.LOGGED_IN);
            if (!session.isBroker()) {
                users.add(session.user(), connection);
                slots.put(connection, new Slot(session.user(), security.quotas().connected(session)));
            }
        }
        close(evictions);
    }

    private Eviction makeRoomFor(String user) {
        SequencedSet<ConnectionSlot> largest = users.largest(UnauthenticatedConnections.byAge());
        String full = limits.name() + " has reached its limit of " + maxConnections + " connections";
        // With a difference of one, two users would evict each other forever.
        if (largest.size() <= users.sizeOf(user) + 1) {
            throw new RequestException(ErrorCode.OVERLOADED, full + "; close some or try again later");
        }
        ConnectionSlot newest = largest.getLast();
        return evict(
                newest,
                full + ", and user '"
                        + Objects.requireNonNull(slots.get(newest)).user() + "' has the most");
    }

    synchronized void advanced(ConnectionSlot connection) {
        unauthenticated.advanced(connection);
    }

    void countExcessBytes(ConnectionSlot connection, long bytes) {
        List<Eviction> evictions = new ArrayList<>();
        synchronized (this) {
            unauthenticated.addLarge(connection, bytes);
            while (unauthenticated.largeBytes() > LARGE_LOGINS_BYTES) {
                evictions.add(evict(
                        unauthenticated.largeToEvict(),
                        "large authentication requests on " + limits.name() + " are using more than "
                                + LARGE_LOGINS_BYTES + " bytes, and this one is the slowest"));
            }
        }
        close(evictions);
    }

    boolean hasAnyRight(Session session) {
        return security.rights().hasAny(session);
    }

    void receivedWithoutRights(ConnectionSlot connection, long bytes) {
        withoutRights
                .received(connection, bytes)
                .filter(
                        ConnectionSlot
                                ::hasNoPermissions) // its user may have gained permissions since it sent those bytes
                .ifPresent(heaviest -> expel(
                        heaviest,
                        "users with no permissions sent more than " + UnprivilegedAllowance.MAX_BYTES + " bytes to "
                                + limits.name() + ", and this connection sent the most"));
    }

    Duration reserve(ConnectionSlot connection, String user, long bytes) {
        OptionalLong wait = withoutRights.reserve(user, bytes, nanos.getAsLong());
        if (wait.isEmpty()) {
            String why = "user '" + user + "' has no permissions, and its requests would be throttled for more than "
                    + UnprivilegedAllowance.MAX_WAIT.toSeconds() + " s";
            expel(connection, why);
            throw new RequestException(ErrorCode.OVERLOADED, why);
        }
        return Duration.ofNanos(wait.getAsLong());
    }

    Runnable beginWork(String user, long bytes) {
        long start = nanos.getAsLong();
        return () -> {
            long now = nanos.getAsLong();
            withoutRights.charge(user, bytes, now - start, now);
        };
    }

    void expel(ConnectionSlot connection, String why) {
        synchronized (this) {
            if (connection.stage() == ConnectionSlot.Stage.CLOSED) {
                return;
            }
            remove(connection);
        }
        close(List.of(new Eviction(connection, why)));
    }

    synchronized void remove(ConnectionSlot connection) {
        releaseSlot(connection);
        connection.advanceTo(ConnectionSlot.Stage.CLOSED);
        withoutRights.forget(connection);
    }

    private void releaseSlot(ConnectionSlot connection) {
        unauthenticated.remove(connection);
        Slot slot = slots.remove(connection);
        if (slot != null) {
            users.remove(slot.user(), connection);
            slot.uncount().run();
        }
    }

    private Eviction evict(ConnectionSlot connection, String why) {
        remove(connection);
        return new Eviction(connection, why);
    }

    /** Runs without the lock, because it calls back into the port's owner. */
    private void close(List<Eviction> evictions) {
        for (Eviction each : evictions) {
            security.logRejection(each.connection().remote(), each.why());
            each.connection().disconnect();
        }
    }
}
