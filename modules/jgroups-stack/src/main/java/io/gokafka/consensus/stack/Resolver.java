package io.gokafka.consensus.stack;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Finds the addresses of a host. */
@FunctionalInterface
interface Resolver {
    /** The system resolver. By default, the JVM caches an address for 30 s and a failure for 10 s. */
    Resolver SYSTEM = host -> {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    };

    /** The current addresses of a host, in no stable order; empty if it is unknown. May block for many seconds if DNS does not respond. */
    List<InetAddress> addressesOf(String host);
}
