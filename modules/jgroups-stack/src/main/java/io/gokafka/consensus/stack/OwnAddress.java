package io.gokafka.consensus.stack;

import io.gokafka.api.HostPort;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jgroups.stack.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * The address that this broker gives its peers: the advertised address, or else the bind address. A wildcard bind address is useless to
 * peers, so in that case the broker waits until its advertised name resolves.
 *
 * <p><b>Threading.</b> {@link #lookUp} is for one thread at a time, the others for any.
 */
final class OwnAddress {
    private static final System.Logger LOG = System.getLogger(OwnAddress.class.getName());
    private static final Duration REMIND = Duration.ofMinutes(5);

    private final InetAddress bind;
    private final Optional<HostPort> advertised;
    private final Resolver resolver;
    private final Consumer<IpAddress> onChange;
    private final LongSupplier nanos;
    private volatile boolean known;
    private volatile @Nullable InetAddress resolved;
    private long complainedAt;
    private boolean complained;

    /**
     * @param bind where the broker listens
     * @param advertised where its peers reach it, if that differs
     * @param onChange receives the advertised address when it is first resolved and whenever it changes
     */
    OwnAddress(
            InetAddress bind,
            Optional<HostPort> advertised,
            Resolver resolver,
            LongSupplier nanos,
            Consumer<IpAddress> onChange) {
        this.bind = bind;
        this.advertised = advertised;
        this.resolver = resolver;
        this.nanos = nanos;
        this.onChange = onChange;
        known = advertised.isEmpty() || !bind.isAnyLocalAddress();
    }

    /** Whether there is an address to give to peers. Without one, the broker cannot join them. */
    boolean isKnown() {
        return known;
    }

    /** Whether the advertised name has no address yet. */
    boolean isUnresolved() {
        return advertised.isPresent() && resolved == null;
    }

    /** Resolves the advertised name. The previous address is kept if it is still among the results, or if the lookup fails. */
    void lookUp() {
        if (advertised.isEmpty()) {
            return;
        }
        HostPort name = advertised.get();
        List<InetAddress> found = resolver.addressesOf(name.host());
        if (!found.isEmpty() && (resolved == null || !found.contains(resolved))) {
            tell(name, found.getFirst());
        } else if (isUnresolved()) {
            complain(name);
        }
    }

    private void tell(HostPort name, InetAddress address) {
        if (address.isLoopbackAddress() && !bind.isLoopbackAddress()) { // /etc/hosts may map the host name to loopback
            LOG.log(
                    Level.WARNING,
                    "raft-advertised-addr={0} resolves to {1} on this host, which brokers on other hosts cannot reach",
                    name,
                    address.getHostAddress());
        } else if (complained) {
            LOG.log(Level.INFO, "raft-advertised-addr={0} now resolves to {1}", name, address.getHostAddress());
        }
        resolved = address;
        onChange.accept(new IpAddress(address, name.port()));
        known = true;
    }

    private void complain(HostPort name) {
        long now = nanos.getAsLong();
        if (!complained || (!known && now - complainedAt >= REMIND.toNanos())) {
            complained = true;
            complainedAt = now;
            LOG.log(
                    Level.WARNING,
                    "Cannot resolve raft-advertised-addr={0}: {1}",
                    name,
                    known
                            ? "advertising the listen address until the name resolves"
                            : "this broker stays isolated until the name resolves, because other brokers could not find it");
        }
    }
}
