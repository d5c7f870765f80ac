package io.gokafka.consensus.jgroups;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.consensus.stack.JGroupsSettings;
import io.gokafka.consensus.stack.MainChannel;
import io.gokafka.consensus.stack.PeerCalls;
import java.time.Duration;
import java.util.List;

/** The plugin {@code consensus=jgroups-raft}, which new clusters get by default. */
public final class JGroupsRaftProvider implements ConsensusProvider {
    private static final String NAME = "jgroups-raft";

    /** For {@link java.util.ServiceLoader}. */
    public JGroupsRaftProvider() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return JGroupsSettings.keys();
    }

    @Override
    public Consensus start(ConsensusContext context) {
        JGroupsSettings settings = JGroupsSettings.of(context.settings(), context.security());
        LibraryMessages.register();
        // A separate channel name keeps brokers that run the built-in engine out of this broker's view.
        ConsensusContext ofChannel = new ConsensusContext(
                context.clusterId() + "/" + NAME,
                context.self(),
                context.bindAddress(),
                context.peers(),
                context.durability(),
                context.settings(),
                context.security(),
                context.directory());
        return new JGroupsRaftConsensus(context, settings.raft(), MainChannel.start(ofChannel, settings));
    }

    @Override
    public boolean awaitPeer(HostPort bindAddress, Security security, Duration atMost) {
        return PeerCalls.await(bindAddress, security, atMost);
    }

    @Override
    public boolean supportsSecurity() {
        return true;
    }
}
