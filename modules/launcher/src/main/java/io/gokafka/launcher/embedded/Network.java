package io.gokafka.launcher.embedded;

import io.gokafka.api.HostPort;
import java.io.Closeable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which brokers of a test cluster reach each other. Brokers are known by their numbers.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Network {
    /** The owner of an address that no broker has registered. */
    static final int UNKNOWN = 0;

    private record Link(int from, int to) {}

    private final Map<Integer, Integer> ownersByPort = new HashMap<>();
    private final Set<Integer> unplugged = new HashSet<>();
    private final Map<Closeable, Link> connections = new HashMap<>();

    /** Notes an address that a broker advertises. */
    synchronized void register(HostPort address, int broker) {
        ownersByPort.put(address.port(), broker);
    }

    synchronized int ownerOf(int port) {
        return ownersByPort.getOrDefault(port, UNKNOWN);
    }

    synchronized boolean connects(int from, int to) {
        return from == to || !(unplugged.contains(from) || unplugged.contains(to));
    }

    /** Notes a connection, to close it when one of its brokers is unplugged. Returns false when one of them is unplugged already. */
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

    /** Closes a broker's connections with other brokers, and refuses new ones. */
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
