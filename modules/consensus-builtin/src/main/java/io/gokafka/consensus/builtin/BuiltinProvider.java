package io.gokafka.consensus.builtin;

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

/** The built-in engine: {@code consensus=builtin}. Its stored name is {@code jgroups}, after the library that carries its messages. */
public final class BuiltinProvider implements ConsensusProvider {
    private static final String NAME = "jgroups";

    /** For {@link java.util.ServiceLoader}. */
    public BuiltinProvider() {}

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
        return new BuiltinConsensus(context, settings, MainChannel.start(context, settings));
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
