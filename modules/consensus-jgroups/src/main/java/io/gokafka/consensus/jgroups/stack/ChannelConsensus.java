package io.gokafka.consensus.jgroups.stack;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.Consensus;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** What both consensus plugins leave to the broker's channel: the peers, and which peers are reachable. */
public abstract class ChannelConsensus implements Consensus {
    protected final MainChannel channel;

    protected ChannelConsensus(MainChannel channel) {
        this.channel = channel;
    }

    @Override
    public void updatePeers(Map<BrokerId, HostPort> peers) {
        channel.peers(peers);
    }

    @Override
    public void fence(Set<UUID> directories) {
        channel.fence(directories);
    }

    @Override
    public boolean isolate(boolean isIsolated) {
        channel.isolate(isIsolated);
        return true;
    }

    @Override
    public Set<BrokerId> reachable() {
        return channel.reachable();
    }

    @Override
    public ClusterHealth health() {
        return channel.monitor().health();
    }

    @Override
    public void announceStop() {
        channel.monitor().announceStop();
    }

    @Override
    public void reportDiskWait(Duration wait) {
        channel.monitor().reportDiskWait(wait);
    }

    @Override
    public void onReachableChange(Consumer<Set<BrokerId>> listener) {
        channel.onReachableChange(listener);
    }
}
