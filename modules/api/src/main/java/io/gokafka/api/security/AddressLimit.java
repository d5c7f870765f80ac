package io.gokafka.api.security;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Bounds the connections from one IP address.
 *
 * <p><b>Threading.</b> Safe for use by several threads; nothing waits.
 */
public interface AddressLimit {
    /** No limit. */
    AddressLimit NONE = _ -> Optional.of(() -> {});

    /**
     * Counts a new connection.
     *
     * @return what to run once when it has ended; empty when it is one too many and must be closed
     */
    Optional<Runnable> admit(InetAddress address);
}
