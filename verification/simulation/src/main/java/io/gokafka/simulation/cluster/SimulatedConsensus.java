package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Throttles;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.health.PeerMonitor;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.replica.BrokerThrottle;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.GroupLoop;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.simulation.engine.SimulatedReplica;
import io.gokafka.simulation.engine.SimulatedReplica.Packet;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One broker's Raft groups on the simulated network. Does what the consensus plugins do around their replicas. */
final class SimulatedConsensus implements Consensus, Timers {
    private static final Duration HOUSEKEEPING = Duration.ofSeconds(1);
    private static final Duration LEADER_SILENCE = Duration.ofSeconds(20);
    private static final int CHECK_LEADER_EVERY = 10;

    private final BrokerProcess broker;
    private final ConsensusContext context;
    private final RaftSettings settings;
    private final long start;
    private final Map<LogId, Group> groups = new LinkedHashMap<>();
    private final CatchUpBudget catchUp = new CatchUpBudget(CatchUpBudget.BYTES);
    private final BrokerThrottle throttle;
    private final AnswerTimes answerTimes = new AnswerTimes();
    private final Executor threads = Thread::startVirtualThread;
    private final GroupLoop loop = new GroupLoop(threads, this);
    private final ElectionRate electionRate = new ElectionRate(System.nanoTime());
    private Set<BrokerId> peers;
    private Map<BrokerId, SimulatedConsensus> view;
    private final List<Consumer<Set<BrokerId>>> listeners = new ArrayList<>();
    private final SimulatedPeers links;
    private Set<UUID> fenced = Set.of();
    private long rounds;
    private boolean isIsolated;

    private SimulatedConsensus(BrokerProcess broker, ConsensusContext context, RaftSettings settings) {
        this.broker = broker;
        this.context = context;
        this.settings = settings;
        start = broker.cluster().nextStart();
        throttle = new BrokerThrottle(context.self(), this);
        peers = context.peers().keySet();
        view = Map.of(context.self(), this);
        links = new SimulatedPeers(broker, context.self(), this);
        monitor().members(peers);
    }

    static SimulatedConsensus start(BrokerProcess broker, ConsensusContext context, RaftSettings settings) {
        SimulatedConsensus consensus = new SimulatedConsensus(broker, context, settings);
        broker.cluster().consensusStarts(context);
        broker.consensus = Optional.of(consensus);
        consensus.links.start();
        consensus.after(HOUSEKEEPING, consensus::housekeep);
        return consensus;
    }

    @Override
    public ReplicaGroup open(GroupSpec spec, ReplicaStore store, ReplicaListener replicaListener) {
        if (broker.consensus.isEmpty() || groups.containsKey(spec.id())) {
            throw new ConsensusException.Refused(
                    "group " + spec.id() + " is open already, or consensus is closed", null);
        }
        ReplicaOptions options = new ReplicaOptions(
                context.self(),
                spec,
                store,
                replicaListener,
                context.durability(),
                settings,
                this,
                loop,
                loop::sync,
                threads,
                catchUp,
                electionRate,
                throttle,
                answerTimes,
                monitor());
        LogId id = spec.id();
        SimulatedReplica replica = SimulatedReplica.open(
                broker.cluster().engine(), options, (to, packet) -> send(id, to, packet), () -> groups.remove(id));
        groups.put(id, new Group(replica, store));
        replica.viewChanged(starts());
        return replica.group();
    }

    @Override
    public boolean throttle(Throttles throttles) {
        throttle.set(throttles);
        return true;
    }

    private void housekeep() {
        boolean checkLeader = ++rounds % CHECK_LEADER_EVERY == 0;
        groups.values().forEach(group -> group.replica.housekeep(checkLeader, LEADER_SILENCE));
        after(HOUSEKEEPING, this::housekeep);
    }

    /** Whether this broker has the other one's address, and so connects to the other one. */
    boolean knows(SimulatedConsensus other) {
        return peers.contains(other.context.self()) && context.clusterId().equals(other.context.clusterId());
    }

    /** Whether this broker calls at the address of a broker with this name. */
    boolean calls(BrokerId other) {
        return peers.contains(other);
    }

    BrokerId self() {
        return context.self();
    }

    PeerMonitor<SimulatedConsensus> monitor() {
        return links.monitor();
    }

    /** Whether the other broker is not fenced. */
    boolean admits(SimulatedConsensus other) {
        return other.context.directory().filter(fenced::contains).isEmpty();
    }

    /** A second process never displaces a living one. A process whose machine runs a later process is dead. */
    SimulatedConsensus chooseProcess(SimulatedConsensus earlier, SimulatedConsensus later) {
        return view.containsValue(later) || earlier.broker.machine().equals(later.broker.machine()) ? later : earlier;
    }

    /** Sends a packet, whose task runs in the target's process. */
    void transmit(SimulatedConsensus target, Runnable arrival) {
        broker.cluster().send(broker.machine().node(), target.broker.machine().node(), target.broker.process(), () -> {
            if (!isIsolated && !target.isIsolated) {
                target.monitor().heard(this);
                arrival.run();
            }
        });
    }

    @Override
    public void fence(Set<UUID> directories) {
        fenced = directories;
        monitor().refresh();
    }

    @Override
    public boolean isolate(boolean now) {
        isIsolated = now;
        return true;
    }

    /** Takes the other brokers of a new view. */
    void see(Map<BrokerId, SimulatedConsensus> others) {
        Map<BrokerId, SimulatedConsensus> reachable = new TreeMap<>(others);
        reachable.put(self(), this);
        if (!reachable.equals(view)) {
            view = reachable;
            Story.tell(() -> "sees " + reachable.keySet());
            groups.values().forEach(group -> group.replica.viewChanged(starts()));
        }
    }

    void tellListeners() {
        Story.tell(() -> health().toString());
        listeners.forEach(listener -> listener.accept(view.keySet()));
    }

    @Override
    public ClusterHealth health() {
        return monitor().health();
    }

    @Override
    public void announceStop() {
        monitor().announceStop();
    }

    @Override
    public Set<BrokerId> stopping() {
        return monitor().stopping();
    }

    @Override
    public Optional<Duration> rebalanceDelay() {
        return Optional.of(settings.rebalanceDelay()).filter(_ -> settings.rebalanceLeaders());
    }

    @Override
    public void reportDiskWait(Duration wait) {
        monitor().reportDiskWait(wait);
    }

    @Override
    public void reportIndexRebuild(boolean isRebuilding) {
        monitor().reportIndexRebuild(isRebuilding);
    }

    /** The open replicas. */
    Map<LogId, ReplicaStatus> replicas() {
        Map<LogId, ReplicaStatus> all = new LinkedHashMap<>();
        groups.forEach((id, group) -> {
            try {
                all.put(id, new ReplicaStatus(group.replica.group().status(), group.store));
            } catch (ConsensusException.ReplicaFailed closing) {
                // the replica is being closed, and counts as gone
            }
        });
        return all;
    }

    /** What the simulation may see of a replica. */
    record ReplicaStatus(GroupStatus status, ReplicaStore store) {}

    @Override
    public void updatePeers(Map<BrokerId, HostPort> now) {
        peers = now.keySet();
        monitor().members(peers);
    }

    @Override
    public Set<BrokerId> reachable() {
        return view.keySet();
    }

    @Override
    public void onReachableChange(Consumer<Set<BrokerId>> now) {
        listeners.add(now);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        broker.process().after(delay.toNanos(), task);
    }

    @Override
    public void close() {
        broker.consensus = Optional.empty();
        List.copyOf(groups.values()).forEach(group -> group.replica.group().close());
        loop.sendAll();
        monitor().stop();
    }

    private Map<BrokerId, Long> starts() {
        Map<BrokerId, Long> starts = new TreeMap<>();
        view.forEach((id, other) -> starts.put(id, other.start));
        return starts;
    }

    private void send(LogId id, BrokerId to, Packet packet) {
        SimulatedConsensus target = view.get(to);
        if (target != null) {
            loop.send(() -> transmit(target, () -> target.received(this, id, packet)));
        }
    }

    private void received(SimulatedConsensus sender, LogId id, Packet packet) {
        Group group = groups.get(id);
        if (group != null && sender.equals(view.get(sender.self()))) {
            group.replica.received(sender.self(), packet);
        }
    }

    private record Group(SimulatedReplica replica, ReplicaStore store) {}
}
