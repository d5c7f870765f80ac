package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.health.Heartbeat;
import io.gokafka.raft.health.PeerMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One broker's real {@link PeerMonitor} on the simulated network. Does what the transport and the discovery of JGroups do around the monitor. */
final class SimulatedPeers implements PeerMonitor.Port<SimulatedConsensus> {
    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration VERIFY_TIMEOUT = Duration.ofMillis(100);
    private static final Duration DISCOVERY = Duration.ofMillis(800);

    private final BrokerProcess broker;
    private final SimulatedConsensus own;
    private final PeerMonitor<SimulatedConsensus> monitor;

    SimulatedPeers(BrokerProcess broker, BrokerId self, SimulatedConsensus own) {
        this.broker = broker;
        this.own = own;
        monitor = new PeerMonitor<>(self, FAILURE_TIMEOUT, VERIFY_TIMEOUT, own, this);
    }

    PeerMonitor<SimulatedConsensus> monitor() {
        return monitor;
    }

    void start() {
        monitor.start();
        discover();
        broker.process().atDeath(this::closeConnections);
    }

    private void discover() {
        if (broker.consensus.isEmpty()) {
            return;
        }
        for (BrokerProcess other : broker.cluster().running()) {
            other.consensus
                    .filter(own::knows)
                    .filter(theirs -> !theirs.self().equals(own.self()))
                    .ifPresent(theirs -> monitor.met(theirs.self(), theirs));
        }
        own.after(DISCOVERY, this::discover);
    }

    /** A host that loses power closes no connection, so some peers have to wait for the timeout. */
    private void closeConnections() {
        for (SimulatedConsensus peer : monitor.processes()) {
            if (broker.cluster().chance().below(8) > 0) {
                own.transmit(peer, () -> peer.monitor().connectionBroke(own));
            }
        }
    }

    @Override
    public void send(SimulatedConsensus to, Heartbeat heartbeat) {
        own.transmit(to, () -> to.monitor().received(own.self(), own, heartbeat));
    }

    @Override
    public void disconnect(SimulatedConsensus process) {
        // simulated links have no connections
    }

    @Override
    public Map<BrokerId, SimulatedConsensus> show(List<SimulatedConsensus> linked) {
        Map<BrokerId, SimulatedConsensus> others = new TreeMap<>();
        linked.stream().filter(own::admits).forEach(peer -> others.merge(peer.self(), peer, own::chooseProcess));
        own.see(others);
        return others;
    }

    @Override
    public void changed() {
        own.tellListeners();
    }
}
