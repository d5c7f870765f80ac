package io.gokafka.consensus.builtin;

import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.consensus.stack.ChannelConsensus;
import io.gokafka.consensus.stack.JGroupsSettings;
import io.gokafka.consensus.stack.MainChannel;
import io.gokafka.raft.builtin.RaftReplica;
import io.gokafka.raft.replica.GroupLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One broker's channel and its groups. Safe for use by several threads. */
final class BuiltinConsensus extends ChannelConsensus {
    private static final Duration LEADER_SILENCE = Duration.ofSeconds(20);

    private final Map<LogId, RaftReplica> groups = new ConcurrentHashMap<>();
    private volatile boolean closed;

    BuiltinConsensus(ConsensusContext context, JGroupsSettings settings, MainChannel channel) {
        super(context, settings.raft(), channel);
        housekeep(groups.values(), (group, checkLeader) -> group.housekeep(checkLeader, LEADER_SILENCE));
    }

    @Override
    public ReplicaGroup open(GroupSpec spec, ReplicaStore store, ReplicaListener listener) {
        GroupLoop loop = nextLoop();
        GroupLink link;
        synchronized (groups) {
            if (closed || groups.containsKey(spec.id())) {
                throw new ConsensusException.Refused(
                        "group " + spec.id()
                                + (closed ? " cannot be opened: consensus has shut down" : " is already open"),
                        null);
            }
            link = new GroupLink(options(spec, store, listener, loop), loop::send, () -> groups.remove(spec.id()));
            groups.put(spec.id(), link.replica());
        }
        var _ = channel.joined().thenRun(() -> link.connect(channel));
        return link.replica();
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(groups.values()).forEach(RaftReplica::close);
        leave();
    }
}
