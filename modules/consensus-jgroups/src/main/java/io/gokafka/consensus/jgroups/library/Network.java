package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Message;

/** How a group reaches its replicas on other brokers. Messages may be lost. Safe for use by several threads. */
public interface Network {
    /** The brokers that can be reached, this one included; empty before the broker is in a view. */
    Set<BrokerId> reachable();

    /** The present address of a broker; empty when the broker is out of reach. Each start of a broker has a new address. */
    Optional<Address> addressOf(BrokerId broker);

    /** Sends a message to its one destination. Does not block. */
    void send(Message message);
}
