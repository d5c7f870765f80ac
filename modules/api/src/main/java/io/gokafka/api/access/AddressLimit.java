package io.gokafka.api.access;

import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Limits the number of connections from one IP address.
 *
 * <p><b>Threading.</b> Thread-safe, and never blocks.
 */
public interface AddressLimit {
    /** No limit. */
    AddressLimit NONE = _ -> Optional.of(() -> {});

    /**
     * Counts a new connection.
     *
     * @return an action to run once when the connection ends; empty if it exceeds the limit and must be closed
     */
    Optional<Runnable> admit(InetAddress address);

    /** Like {@link #admit}, for a Kafka client, whose limits can change at runtime. */
    default Optional<Runnable> admitKafkaClient(InetAddress address) {
        return admit(address);
    }

    /** The maximum number of Kafka client connections, 1 or more, if it was set at runtime. */
    default OptionalInt maxKafkaConnections() {
        return OptionalInt.empty();
    }
}
