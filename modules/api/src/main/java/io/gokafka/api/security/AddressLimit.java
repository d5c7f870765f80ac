package io.gokafka.api.security;

import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;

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

    /** The same for a client of Kafka's protocol, whose limits can change while the broker runs. */
    default Optional<Runnable> admitKafkaClient(InetAddress address) {
        return admit(address);
    }

    /** The most connections of Kafka's clients, 1 or more, if that was set for the running broker. */
    default OptionalInt maxKafkaConnections() {
        return OptionalInt.empty();
    }
}
