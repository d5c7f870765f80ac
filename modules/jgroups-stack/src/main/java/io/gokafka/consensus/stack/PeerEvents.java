package io.gokafka.consensus.stack;

import io.gokafka.api.BrokerId;
import java.util.Set;
import org.jgroups.Address;

/** Events about other processes, from the transport and discovery. Called on any JGroups thread, so no method may block on I/O. */
interface PeerEvents {
    /** For a transport without heartbeats. */
    PeerEvents NONE = new PeerEvents() {};

    /** Discovery has found a process. */
    default void met(Address process) {}

    /** Bytes from a process have arrived. */
    default void heard(Address process) {}

    /** The last connection to a process has ended. */
    default void connectionBroke(Address process) {}

    /** The brokers that the groups can reach. */
    default Set<BrokerId> reachable() {
        return Set.of();
    }

    /** The processes whose connections are needed, whatever the view of JGroups says. */
    default Set<Address> watched() {
        return Set.of();
    }
}
