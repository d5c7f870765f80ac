package io.gokafka.consensus.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.consensus.stack.MainChannel;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.consensus.stack.SubView;
import io.gokafka.raft.builtin.EntryChunk;
import io.gokafka.raft.builtin.GroupTransport;
import io.gokafka.raft.builtin.RaftReplica;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.ReplicaOptions;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jgroups.Address;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link RaftReplica} to its JGroups protocols: {@link SubView} and {@link GroupProtocol} on a fork of the broker's channel.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class GroupLink implements GroupTransport, GroupPort {
    private static final System.Logger LOG = System.getLogger(GroupLink.class.getName());

    private final LogId group;
    private final SubView subView;
    private final GroupProtocol protocol;
    private final RaftReplica replica;
    private @Nullable MainChannel main;
    private boolean closed;

    /** Opens the replica, which cannot reach its peers until {@link #connect} is called. */
    GroupLink(ReplicaOptions env, Executor sends, Runnable onEnd) {
        group = env.spec().id();
        subView = new SubView(env.self(), env.spec().initialVoters());
        protocol = new GroupProtocol(this, subView, sends);
        replica = new RaftReplica(env, this, () -> {
            disconnect();
            onEnd.run();
        });
    }

    RaftReplica replica() {
        return replica;
    }

    /** Attaches the group to the broker's channel, unless the replica has already closed. */
    synchronized void connect(MainChannel channel) {
        if (closed) {
            return;
        }
        try {
            channel.fork(group.value(), subView, protocol);
            main = channel;
        } catch (Exception e) {
            LOG.log(System.Logger.Level.ERROR, "Failed to connect group " + group, e);
            replica.fail(e);
        }
    }

    private synchronized void disconnect() {
        closed = true;
        if (main != null) {
            main.forget(group.value());
            main = null;
        }
    }

    @Override
    public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
        protocol.send(to, message, payload, offset, length);
    }

    @Override
    public void send(BrokerId to, RaftMessage message, EntryChunk entries) {
        protocol.send(to, message, entries);
    }

    @Override
    public Collection<BrokerId> reachable() {
        return subView.reachable();
    }

    @Override
    public void replicas(List<BrokerId> replicas) {
        subView.replicas(replicas);
    }

    @Override
    public void leaderIs(Optional<BrokerId> leader) {
        protocol.leaderIs(leader);
    }

    @Override
    public void received(BrokerId from, RaftMessage message, ByteBuffer payload) {
        replica.received(from, message, payload);
    }

    @Override
    public void viewChanged(View view) {
        Map<BrokerId, Object> incarnations = new LinkedHashMap<>();
        for (Address address : view.getMembersRaw()) {
            RaftIds.brokerOf(address).ifPresent(b -> incarnations.put(b, address));
        }
        replica.peersChanged(incarnations, () -> protocol.onView(view));
    }

    @Override
    public List<BrokerId> voters() {
        return replica.voters();
    }

    @Override
    public boolean leads() {
        return replica.leads();
    }

    @Override
    public void startElection() {
        replica.startElection();
    }

    @Override
    public void majorityLost() {
        replica.majorityLost();
    }
}
