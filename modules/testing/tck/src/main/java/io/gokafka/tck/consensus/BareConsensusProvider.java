package io.gokafka.tck.consensus;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.ReplicaStore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The {@code bare} plugin, which wraps another plugin and exposes only the mandatory methods, with no optional abilities. */
public class BareConsensusProvider implements ConsensusProvider {
    private final ConsensusProvider plugin;

    /** Wraps a plugin, hiding its optional abilities. */
    public BareConsensusProvider(ConsensusProvider plugin) {
        this.plugin = plugin;
    }

    @Override
    public String name() {
        return "bare";
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return List.of();
    }

    @Override
    public Consensus start(ConsensusContext context) {
        return new BareConsensus(plugin.start(new ConsensusContext(
                context.clusterId(),
                context.self(),
                context.bindAddress(),
                context.peers(),
                context.durability(),
                context.settings(),
                Security.OFF,
                Optional.empty())));
    }

    @Override
    public boolean supportsLeadAlone() {
        return false;
    }

    private record BareConsensus(Consensus consensus) implements Consensus {
        @Override
        public ReplicaGroup open(GroupSpec spec, ReplicaStore store, ReplicaListener listener) {
            return new BareGroup(consensus.open(spec, store, listener));
        }

        @Override
        public void updatePeers(Map<BrokerId, HostPort> peers) {
            consensus.updatePeers(peers);
        }

        @Override
        public Set<BrokerId> reachable() {
            return consensus.reachable();
        }

        @Override
        public void onReachableChange(Consumer<Set<BrokerId>> listener) {
            consensus.onReachableChange(listener);
        }

        @Override
        public void close() {
            consensus.close();
        }
    }

    private record BareGroup(ReplicaGroup group) implements ReplicaGroup {
        @Override
        public CompletableFuture<BrokerId> leadAlone(Collection<BrokerId> replicas) {
            return CompletableFuture.failedFuture(
                    new ConsensusException.Refused("consensus=bare cannot lead alone", null));
        }

        @Override
        public Proposal propose(RecordBatch batch, long expectedTerm) {
            return group.propose(batch, expectedTerm);
        }

        @Override
        public GroupStatus status() {
            return group.status();
        }

        @Override
        public CompletableFuture<Long> readBarrier() {
            return group.readBarrier();
        }

        @Override
        public CompletableFuture<Void> transferLeadership(BrokerId target) {
            return group.transferLeadership(target);
        }

        @Override
        public CompletableFuture<Void> changeVoters(List<BrokerId> voters) {
            return group.changeVoters(voters);
        }

        @Override
        public void snapshot(long index, byte[] state) {
            group.snapshot(index, state);
        }

        @Override
        public void dropPrefix(long firstIndex) {
            group.dropPrefix(firstIndex);
        }

        @Override
        public void close() {
            group.close();
        }
    }
}
