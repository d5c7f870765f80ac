package io.gokafka.consensus.stack;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;

/**
 * The candidate addresses of each peer: the one that its name resolved to, and the one that it advertised. Only the latest of each is kept,
 * so that the addresses of earlier incarnations are not retried forever.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerAddresses {
    private final Map<BrokerId, PhysicalAddress> resolved = new HashMap<>();
    private final Map<BrokerId, PhysicalAddress> told = new HashMap<>();
    private Map<BrokerId, HostPort> names = Map.of();

    /** Replaces the peers. */
    synchronized void names(Map<BrokerId, HostPort> peers) {
        resolved.keySet().removeIf(peer -> !Objects.equals(names.get(peer), peers.get(peer)));
        told.keySet().retainAll(peers.keySet());
        names = Map.copyOf(peers);
    }

    /** The configured host and port of each peer. */
    synchronized Map<BrokerId, HostPort> names() {
        return names;
    }

    /** Records a DNS result, unless the peer's configured address has changed since the lookup began. */
    synchronized void resolved(BrokerId peer, HostPort name, IpAddress address) {
        if (name.equals(names.get(peer))) {
            resolved.put(peer, address);
        }
    }

    /** Records a broker's advertised address, unless it is a wildcard. The broker may still be joining, and so not be a peer yet. */
    synchronized void told(BrokerId peer, PhysicalAddress address) {
        if (!(address instanceof IpAddress ip) || !ip.getIpAddress().isAnyLocalAddress()) {
            told.put(peer, address);
        }
    }

    /** All candidate addresses, without duplicates. */
    synchronized Set<PhysicalAddress> all() {
        Set<PhysicalAddress> all = new LinkedHashSet<>(resolved.values());
        all.addAll(told.values());
        return all;
    }
}
