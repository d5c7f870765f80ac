package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Message;

/** How a group reaches its replicas on other brokers. Messages may be lost. Safe for use by several threads. */
public interface Network {
    /** The brokers that can be reached, this one included; empty before the broker is in a view. */
    Set<BrokerId> reachable();

    /** A broker's current address; empty if it is unreachable. A broker gets a new address each time it starts. */
    Optional<Address> addressOf(BrokerId broker);

    /** Sends a unicast message without blocking. */
    void send(Message message);
}
