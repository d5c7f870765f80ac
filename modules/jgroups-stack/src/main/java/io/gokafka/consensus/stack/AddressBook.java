package io.gokafka.consensus.stack;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;

/**
 * The addresses that discovery probes. Host names are resolved repeatedly while a peer is missing, because it may have restarted with a new
 * address that DNS learns only later. No lookups run once all peers are present and this broker's own name is resolved.
 *
 * <p><b>Threading.</b> Safe for use by several threads; none of them waits for DNS, except in {@link #lookUpFirst}.
 */
final class AddressBook {
    /** How long startup waits for DNS. Results that arrive later are still used. */
    private static final Duration FIRST_LOOK_UP = Duration.ofSeconds(3);

    private final OwnAddress own;
    private final Resolver resolver;
    private final LookUps lookUps;
    private final PeerAddresses peers = new PeerAddresses();
    private volatile Set<BrokerId> present = Set.of();

    /**
     * @param own this broker's address, which is resolved along with those of the peers
     * @param executor runs the lookups, which may block for many seconds
     */
    AddressBook(OwnAddress own, Resolver resolver, LongSupplier nanos, Executor executor) {
        this.own = own;
        this.resolver = resolver;
        lookUps = new LookUps(this::lookUp, nanos, executor);
    }

    /** Replaces the peers, which must not include this broker. */
    void peers(Map<BrokerId, HostPort> names) {
        peers.names(names);
    }

    /** Records the address that a current or joining peer has advertised. */
    void told(BrokerId broker, PhysicalAddress address) {
        peers.told(broker, address);
    }

    /** Whether this broker has an address to advertise. Without one, it neither sends nor responds to discovery requests. */
    boolean isOwnKnown() {
        return own.isKnown();
    }

    /** Resolves all names at startup, waiting at most {@link #FIRST_LOOK_UP}. */
    void lookUpFirst() throws InterruptedException {
        lookUps.first(FIRST_LOOK_UP);
    }

    /** The addresses to probe now. Starts a background lookup if a peer is missing or this broker's own name is unresolved. */
    Set<PhysicalAddress> toAsk(Set<BrokerId> presentNow) {
        present = presentNow;
        if (!isComplete(presentNow)) {
            lookUps.again();
        }
        return own.isKnown() ? peers.all() : Set.of();
    }

    /** Whether these brokers include all peers, and this broker's own name is resolved. */
    boolean isComplete(Set<BrokerId> brokers) {
        return !own.isUnresolved() && brokers.containsAll(peers.names().keySet());
    }

    private void lookUp() {
        own.lookUp();
        peers.names().forEach((peer, name) -> {
            if (!present.contains(peer)) {
                resolver.addressesOf(name.host()).stream()
                        .findFirst()
                        .ifPresent(found -> peers.resolved(peer, name, new IpAddress(found, name.port())));
            }
        });
    }
}
