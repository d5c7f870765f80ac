package io.gokafka.consensus.stack;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.health.Heartbeat;
import io.gokafka.raft.health.HeartbeatCodec;
import io.gokafka.raft.health.PeerMonitor;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Carries the heartbeats of a {@link PeerMonitor} on a fork of their own, through the same queues and sockets as the groups' messages.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class HeartbeatProtocol extends Protocol implements PeerEvents {
    /** The fork's name, which cannot collide with a log's ID. */
    static final String FORK = "~";

    private final BrokerId self;
    private final PeerMonitor<Address> monitor;
    private final Supplier<Set<BrokerId>> reachable;

    HeartbeatProtocol(BrokerId self, PeerMonitor<Address> monitor, Supplier<Set<BrokerId>> reachable) {
        this.reachable = reachable;
        this.self = self;
        this.monitor = monitor;
    }

    void send(Address to, Heartbeat heartbeat) {
        down_prot.down(new BytesMessage(to, HeartbeatCodec.encode(heartbeat))
                .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));
    }

    @Override
    public @Nullable Object up(Message message) {
        try {
            Heartbeat heartbeat = HeartbeatCodec.decode(message.getArray(), message.getOffset(), message.getLength());
            peerOf(message.getSrc()).ifPresent(peer -> monitor.received(peer, message.getSrc(), heartbeat));
        } catch (IOException e) {
            log.warn("%s: dropped a heartbeat from %s: %s", local_addr, message.getSrc(), e.getMessage());
        }
        return null;
    }

    private Optional<BrokerId> peerOf(Address process) {
        return RaftIds.brokerOf(process).filter(broker -> !broker.equals(self));
    }

    @Override
    public void met(Address process) {
        peerOf(process).ifPresent(peer -> monitor.met(peer, process));
    }

    @Override
    public void heard(Address process) {
        monitor.heard(process);
    }

    @Override
    public void connectionBroke(Address process) {
        monitor.connectionBroke(process);
    }

    @Override
    public Set<BrokerId> reachable() {
        return reachable.get();
    }

    @Override
    public Set<Address> watched() {
        return monitor.processes();
    }
}
