package io.gokafka.launcher.embedded;

import io.gokafka.api.HostPort;
import java.io.Closeable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which of a test cluster's brokers can reach each other. Brokers are identified by number.
 *
 * <p>Thread-safe.
 */
final class Network {
    /** The owner of an address that no broker has registered. */
    static final int UNKNOWN = 0;

    private record Link(int from, int to) {}

    private final Map<Integer, Integer> ownersByPort = new HashMap<>();
    private final Set<Integer> unplugged = new HashSet<>();
    private final Map<Closeable, Link> connections = new HashMap<>();

    /** Registers an address that a broker advertises. */
    synchronized void register(HostPort address, int broker) {
        ownersByPort.put(address.port(), broker);
    }

    synchronized int ownerOf(int port) {
        return ownersByPort.getOrDefault(port, UNKNOWN);
    }

    synchronized boolean connects(int from, int to) {
        return from == to || !(unplugged.contains(from) || unplugged.contains(to));
    }

    /** Registers a connection, so that it is closed when either broker is unplugged. Returns false if one already is. */
    synchronized boolean add(Closeable connection, int from, int to) {
        if (!connects(from, to)) {
            return false;
        }
        connections.put(connection, new Link(from, to));
        return true;
    }

    synchronized void remove(Closeable connection) {
        connections.remove(connection);
    }

    /** Closes a broker's connections to other brokers, and refuses new ones. */
    void unplug(int broker) {
        List<Closeable> broken;
        synchronized (this) {
            unplugged.add(broker);
            broken = connections.entrySet().stream()
                    .filter(entry ->
                            !connects(entry.getValue().from(), entry.getValue().to()))
                    .map(Map.Entry::getKey)
                    .toList();
        }
        broken.forEach(Sockets::close);
    }

    synchronized void plugIn(int broker) {
        unplugged.remove(broker);
    }

    synchronized boolean isPluggedIn(int broker) {
        return !unplugged.contains(broker);
    }
}
