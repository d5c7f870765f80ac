package io.gokafka.consensus.jgroups;

import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.consensus.stack.ChannelConsensus;
import io.gokafka.consensus.stack.MainChannel;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.replica.GroupLoop;
import io.gokafka.raft.replica.ReplicaOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One broker's channel and its groups. Safe for use by several threads. */
final class JGroupsRaftConsensus extends ChannelConsensus {

    private final Map<LogId, LibraryReplica> groups = new ConcurrentHashMap<>();
    private boolean closed;

    JGroupsRaftConsensus(ConsensusContext context, RaftSettings settings, MainChannel channel) {
        super(context, settings, channel);
        housekeep(groups.values(), LibraryReplica::housekeep);
    }

    @Override
    public ReplicaGroup open(GroupSpec spec, ReplicaStore store, ReplicaListener listener) {
        GroupLoop loop = nextLoop();
        ReplicaOptions options = options(spec, store, listener, loop);
        ForkNetwork network = new ForkNetwork(options.self(), spec, loop::send);
        LibraryReplica replica;
        synchronized (groups) {
            if (closed || groups.containsKey(spec.id())) {
                String why = closed ? " cannot be opened: consensus has shut down" : " is already open";
                throw new ConsensusException.Refused("group " + spec.id() + why, null);
            }
            replica = new LibraryReplica(options, network, () -> {
                network.disconnect();
                groups.remove(spec.id());
            });
            groups.put(spec.id(), replica);
        }
        replica.start();
        var _ = channel.joined().thenRun(() -> network.connect(channel, replica));
        return replica;
    }

    @Override
    public void close() {
        synchronized (groups) {
            closed = true;
        }
        List.copyOf(groups.values()).forEach(LibraryReplica::close);
        leave();
    }
}
