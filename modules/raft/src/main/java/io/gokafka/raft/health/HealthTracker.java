package io.gokafka.raft.health;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import io.gokafka.raft.health.Heartbeat.Report;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives this broker's complaints and the cluster's health from the members' reports and incidents. Guarded by the {@link PeerMonitor}'s
 * lock.
 */
final class HealthTracker {
    private final Map<BrokerId, FaultHistory> members = new TreeMap<>();
    private final BrokenLinks brokenLinks = new BrokenLinks();

    private final Set<BrokerId> stopping = new HashSet<>();

    void members(Set<BrokerId> now) {
        members.keySet().retainAll(now);
        now.forEach(member -> members.putIfAbsent(member, new FaultHistory()));
    }

    Set<BrokerId> members() {
        return members.keySet();
    }

    /** Empty if the broker is not a member. */
    Optional<FaultHistory> historyOf(BrokerId broker) {
        return Optional.ofNullable(members.get(broker));
    }

    /** @param reports the reports of this broker and of the reachable members */
    void tick(Duration tick, Map<BrokerId, Report> reports, long now) {
        brokenLinks.tick(tick, reports, running(reports));
        Map<BrokerId, Suspicion> faults = SuspectRules.ongoing(reports, brokenLinks.all(), members.size());
        members.forEach((member, history) -> history.ongoing(faults.get(member), now));
    }

    Map<BrokerId, Heartbeat.Complaint> complaints(long now) {
        Map<BrokerId, Heartbeat.Complaint> complaints = new TreeMap<>();
        members.forEach(
                (member, history) -> history.complaint(now).ifPresent(complaint -> complaints.put(member, complaint)));
        return complaints;
    }

    ClusterHealth health(Map<BrokerId, Report> reports) {
        Set<BrokerId> reachedByOthers = running(reports);
        reachedByOthers.removeAll(reports.keySet());
        return new ClusterHealth(reachedByOthers, brokenLinks.all(), SuspectRules.suspects(reports, members()));
    }

    /** The peers whose last report announced a shutdown, including those that have since left the view. */
    Set<BrokerId> stopping(Map<BrokerId, Report> reports, Set<BrokerId> view, BrokerId self) {
        stopping.removeIf(broker -> view.contains(broker) || !members.containsKey(broker));
        reports.forEach((broker, report) -> {
            if (report.isStopping() && !broker.equals(self)) {
                stopping.add(broker);
            }
        });
        return Set.copyOf(stopping);
    }

    private Set<BrokerId> running(Map<BrokerId, Report> reports) {
        Set<BrokerId> running = new HashSet<>();
        reports.values().forEach(report -> running.addAll(report.reaches()));
        running.retainAll(members());
        return running;
    }
}
