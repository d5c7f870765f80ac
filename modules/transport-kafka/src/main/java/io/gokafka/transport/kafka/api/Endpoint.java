package io.gokafka.transport.kafka.api;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.common.net.AutoAddress;
import java.util.Optional;

/**
 * The listener that a client connected to, which determines the broker addresses that it is given.
 *
 * @param name the listener's name in a broker's description
 * @param ownHost the host that replaces {@code localhost} for this client; see {@link AutoAddress}
 */
public record Endpoint(String name, Optional<String> ownHost) {

    /** Creates an endpoint whose clients get the advertised addresses unchanged. */
    public Endpoint(String name) {
        this(name, Optional.empty());
    }

    /** The address at which the client reaches a broker; empty if that broker has no such listener. */
    public Optional<HostPort> of(BrokerInfo broker) {
        return broker.endpoint(name).map(address -> AutoAddress.seenWith(ownHost, address));
    }
}
