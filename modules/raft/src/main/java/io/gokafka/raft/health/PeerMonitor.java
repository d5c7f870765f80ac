package io.gokafka.raft.health;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import io.gokafka.raft.health.FaultHistory.Incident;
import io.gokafka.raft.health.Heartbeat.Kind;
import io.gokafka.raft.health.Heartbeat.Report;
import io.gokafka.raft.replica.BrokerHealth;
import io.gokafka.raft.replica.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The failure detector: exchanges heartbeats with each peer and decides which peers are reachable. No third broker is involved, so each
 * broker has its own view. All its groups share that view, and a leader steps down when the view no longer has a majority of its voters.
 *
 * <p><b>Threading.</b> Thread-safe. The {@link Port} is called under the monitor's lock.
 *
 * @param <P> identifies one process of a broker
 */
public final class PeerMonitor<P> implements BrokerHealth {
    private static final Duration MAX_TICK = Duration.ofMillis(200);
    private static final int TICKS_A_HEARTBEAT = 2;

    /** Once its link has been down this long, a process gets no more probes until it is {@linkplain #met discovered} again. */
    private static final Duration FORGET_AFTER = Duration.ofSeconds(10);

    /** Connects the monitor to the network and the groups. No method may block on a socket or a disk. */
    public interface Port<P> {
        /** Sends a heartbeat, in order with the messages of the groups. */
        void send(P to, Heartbeat heartbeat);

        /**
         * Drops the connection to a silent process. With TCP's retransmission backoff, it could take minutes to notice that the fault is
         * over.
         */
        void disconnect(P process);

        /**
         * Publishes a new view to the groups.
         *
         * @param linked the processes whose links are up, the oldest link first
         * @return the other brokers in that view, a subset of {@code linked} without fenced processes
         */
        Map<BrokerId, P> show(List<P> linked);

        /** {@link PeerMonitor#health} or the view has changed. */
        void changed();
    }

    private final BrokerId self;
    private final Duration failureTimeout;
    private final Duration verifyTimeout;

    /** A silence of at least this length counts as a freeze, even if it ends before the failure timeout. */
    private final Duration freeze;

    private final Duration tick;
    private final Timers timers;
    private final HandBackTurns handBackTurns = new HandBackTurns();
    private final ElectionLog elections;
    private final Port<P> port;
    private final DiskWaits disk = new DiskWaits();
    private final HealthTracker tracker = new HealthTracker();

    /** The last known process of each member, used to detect crashes. Removed on a clean shutdown. */
    private final Map<BrokerId, P> lastProcesses = new HashMap<>();

    /** Copy-on-write, because {@link #heard} takes no lock. */
    private volatile Map<P, PeerLink> links = Map.of();

    private volatile Report report;
    private volatile ClusterHealth health = ClusterHealth.WELL;
    private volatile Set<BrokerId> stopping = Set.of();
    private Map<BrokerId, P> view = Map.of();
    private boolean isRunning;
    private boolean isStopping;
    private boolean rebuildsIndex;
    private long ticks;

    /**
     * Sends nothing before {@link #start}.
     *
     * @param failureTimeout how long a peer may be silent before it counts as dead
     * @param verifyTimeout how long a peer whose connection broke has to respond
     */
    public PeerMonitor(BrokerId self, Duration failureTimeout, Duration verifyTimeout, Timers timers, Port<P> port) {
        this.self = self;
        this.failureTimeout = failureTimeout;
        this.verifyTimeout = verifyTimeout;
        this.timers = timers;
        this.port = port;
        elections = new ElectionLog(timers);
        freeze = failureTimeout.multipliedBy(3).dividedBy(5);
        tick = Collections.min(List.of(MAX_TICK, failureTimeout.dividedBy(10)));
        report = Report.reaching(Set.of(self));
        tracker.members(Set.of(self));
    }

    /** Starts sending heartbeats. */
    public synchronized void start() {
        isRunning = true;
        links.forEach(this::send);
        timers.after(tick, this::tick);
    }

    /** See {@link io.gokafka.api.consensus.Consensus#announceStop}. */
    public synchronized void announceStop() {
        isStopping = true;
        refresh();
    }

    /** Tells the peers that this broker is shutting down cleanly, and stops the heartbeats. */
    public synchronized void stop() {
        if (isRunning) {
            isRunning = false;
            links.keySet().forEach(process -> port.send(process, new Heartbeat(Kind.GOODBYE, false, report)));
        }
    }

    /** Sets the cluster's members. */
    public synchronized void members(Set<BrokerId> brokers) {
        Set<BrokerId> members = new HashSet<>(brokers);
        members.add(self);
        tracker.members(members);
        lastProcesses.keySet().retainAll(members);
    }

    /** Starts monitoring a newly discovered process. */
    public synchronized void met(BrokerId broker, P process) {
        if (!links.containsKey(process)) {
            PeerLink link = new PeerLink(broker);
            Map<P, PeerLink> more = new LinkedHashMap<>(links);
            more.put(process, link);
            links = more;
            send(process, link);
        }
    }

    /** The processes that get heartbeats. Takes no lock. */
    public Set<P> processes() {
        return Collections.unmodifiableSet(links.keySet());
    }

    /** Records that traffic has arrived from a process. Takes no lock. */
    public void heard(P process) {
        PeerLink link = links.get(process);
        if (link != null) {
            link.heard();
        }
    }

    /** Handles a heartbeat. The resulting view is published to the groups before the call returns. */
    public synchronized void received(BrokerId broker, P process, Heartbeat heartbeat) {
        if (!isRunning) {
            return;
        }
        if (heartbeat.kind() == Kind.GOODBYE) {
            lastProcesses.remove(broker, process);
            forget(process);
            refresh();
            return;
        }
        met(broker, process);
        PeerLink link = linkTo(process);
        boolean wasUp = link.isUp();
        boolean hasNews = !link.report().equals(heartbeat.report());
        if (link.receive(heartbeat)) {
            send(process, link); // before the groups send, so that the peer's link is up when their messages arrive
        }
        if (link.isUp() != wasUp) {
            refresh();
        } else if (hasNews && assess()) {
            port.changed();
        }
    }

    /** Handles a broken connection. The process counts as dead unless it responds within the verify timeout. */
    public synchronized void connectionBroke(P process) {
        PeerLink link = links.get(process);
        if (isRunning && link != null && link.isUp()) {
            long packets = link.packets();
            port.send(process, new Heartbeat(Kind.QUESTION, true, report));
            timers.after(verifyTimeout, () -> verify(link, packets));
        }
    }

    private synchronized void verify(PeerLink link, long packetsBefore) {
        if (isRunning && link.isUp() && link.packets() == packetsBefore) {
            link.lose();
            refresh();
        }
    }

    /** Republishes the view through the {@link Port}, for example after a process was fenced. */
    public synchronized void refresh() {
        Map<BrokerId, P> before = view;
        view = port.show(links.entrySet().stream()
                .filter(each -> each.getValue().isUp())
                .map(Map.Entry::getKey)
                .toList());
        view.forEach(this::countIfCrashed);
        if (assess() || !view.keySet().equals(before.keySet())) {
            port.changed();
        }
    }

    private void countIfCrashed(BrokerId broker, P process) {
        P last = lastProcesses.put(broker, process);
        if (last != null && !last.equals(process)) {
            tracker.historyOf(broker).ifPresent(history -> history.add(Incident.CRASH, timers.nanos()));
        }
    }

    private synchronized void tick() {
        if (!isRunning) {
            return;
        }
        timers.after(tick, this::tick);
        links.values().forEach(link -> link.tick(tick, freeze));
        links.forEach(this::checkSilence);
        tracker.tick(tick, reports(), timers.nanos());
        if (assess()) {
            port.changed();
        }
        if (++ticks % TICKS_A_HEARTBEAT == 0) {
            links.forEach(this::send);
        }
    }

    private void checkSilence(P process, PeerLink link) {
        if (link.downFor().compareTo(FORGET_AFTER) >= 0) {
            forget(process);
            port.disconnect(process);
            refresh();
        } else if (link.hearsPeer() && link.silence().compareTo(failureTimeout) >= 0) {
            countSilence(process, link, Incident.TIMEOUT);
            link.lose();
            port.disconnect(process);
            refresh();
        } else if (link.silence().compareTo(freeze) >= 0
                && link.silence().minus(tick).compareTo(freeze) < 0) {
            countSilence(process, link, Incident.FREEZE);
        }
    }

    /** Blames the peer only while this broker still hears a majority. Otherwise this broker is cut off itself, or all are overloaded. */
    private void countSilence(P process, PeerLink silent, Incident incident) {
        long others = links.values().stream()
                .filter(link -> link.isUp() && link.silence().multipliedBy(2).compareTo(freeze) < 0)
                .count();
        if (process.equals(view.get(silent.broker()))
                && others + 1 > tracker.members().size() / 2) {
            tracker.historyOf(silent.broker()).ifPresent(history -> history.add(incident, timers.nanos()));
        }
    }

    private void forget(P process) {
        Map<P, PeerLink> fewer = new LinkedHashMap<>(links);
        fewer.remove(process);
        links = fewer;
    }

    /** Recomputes the report and the health, and sends a changed report to the peers immediately. Returns whether the health changed. */
    private boolean assess() {
        Set<BrokerId> reaches = new HashSet<>(view.keySet());
        reaches.add(self);
        Set<BrokerId> thawed = new HashSet<>();
        view.forEach((broker, process) -> {
            if (linkTo(process).hasThawed()) {
                thawed.add(broker);
            }
        });
        Map<BrokerId, Heartbeat.Complaint> complaints = new TreeMap<>(tracker.complaints(timers.nanos()));
        if (rebuildsIndex) {
            complaints.put(self, SuspectRules.OWN_INDEX_REBUILD);
        }
        Report now = new Report(reaches, disk.lastingMillis(), isStopping, complaints, thawed);
        if (!now.equals(report)) {
            report = now;
            links.forEach(this::send);
        }
        Map<BrokerId, Report> reports = reports();
        stopping = tracker.stopping(reports, view.keySet(), self);
        ClusterHealth before = health;
        health = tracker.health(reports);
        return !health.equals(before);
    }

    /** The reports of this broker and of the members in the view. */
    private Map<BrokerId, Report> reports() {
        Map<BrokerId, Report> reports = new HashMap<>();
        reports.put(self, report);
        view.forEach((broker, process) -> {
            if (tracker.members().contains(broker)) {
                reports.put(broker, linkTo(process).report());
            }
        });
        return reports;
    }

    private PeerLink linkTo(P process) {
        return Objects.requireNonNull(links.get(process));
    }

    private void send(P process, PeerLink link) {
        if (isRunning) {
            port.send(process, new Heartbeat(link.isUp() ? Kind.PLAIN : Kind.PROBE, link.hearsPeer(), report));
        }
    }

    /** See {@link io.gokafka.api.consensus.Consensus#health}. */
    public ClusterHealth health() {
        return health;
    }

    /** See {@link io.gokafka.api.consensus.Consensus#stopping}. */
    public Set<BrokerId> stopping() {
        return stopping;
    }

    /** See {@link io.gokafka.api.consensus.Consensus#reportDiskWait}. */
    public void reportDiskWait(Duration wait) {
        disk.add(wait, timers.nanos());
    }

    /** See {@link io.gokafka.api.consensus.Consensus#reportIndexRebuild}. The next tick tells the peers. */
    public synchronized void reportIndexRebuild(boolean isRebuilding) {
        rebuildsIndex = isRebuilding;
    }

    @Override
    public boolean hasSlowDisk() {
        return disk.wasSlow();
    }

    /** This broker's own complaint is enough here, because the others may have had no leadership to transfer. */
    @Override
    public boolean mayHandBackTo(BrokerId preferred) {
        Heartbeat.Complaint complaint = report.complaints().get(preferred);
        return (complaint == null || complaint.reason() != Suspicion.FAILED_HANDOVERS) && !stopping.contains(preferred);
    }

    @Override
    public void electionFailed(LogId group, String reason) {
        elections.failed(group, reason);
    }

    @Override
    public Duration handBackTurn() {
        return handBackTurns.reserve(timers.nanos());
    }

    @Override
    public synchronized void handedBack(BrokerId preferred, boolean succeeded) {
        if (!hasSlowDisk()) {
            tracker.historyOf(preferred).ifPresent(history -> history.handedBack(succeeded, timers.nanos()));
        }
    }
}
