package io.gokafka.raft.health;

import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The faults that this broker has seen of one broker, and the complaint that follows. Times are nanoseconds. For the holder of the monitor's lock. */
final class FaultHistory {
    /** How long a broker must be well after its first complaint. Each further complaint doubles the time. */
    static final Duration FIRST_HOLD = Duration.ofSeconds(30);

    private static final int MOST_DOUBLINGS = 6;

    /** After this time without a complaint, the next complaint is a first one. */
    private static final long FORGIVEN_NANOS = Duration.ofMinutes(15).toNanos();

    private static final long WINDOW_NANOS = Duration.ofMinutes(2).toNanos();
    private static final int POINTS_FOR_COMPLAINT = 6;

    /** The handovers of many groups fail together, and count once. */
    private static final long ONE_HANDOVER_NANOS = Duration.ofSeconds(5).toNanos();

    /** A short fault. A complaint takes three of them within the window, or two timeouts: each timeout begins as a freeze. */
    enum Incident {
        FREEZE(2, Suspicion.FREEZES),
        TIMEOUT(1, Suspicion.DROP_OUTS),
        CRASH(2, Suspicion.DROP_OUTS),
        FAILED_HANDOVER(2, Suspicion.FAILED_HANDOVERS);

        private final int points;
        private final Suspicion reason;

        Incident(int points, Suspicion reason) {
            this.points = points;
            this.reason = reason;
        }
    }

    private record Seen(Incident incident, long at) {}

    private final List<Seen> recent = new ArrayList<>();
    private @Nullable Suspicion reason;
    private boolean isOngoing;
    private long until;
    private int doublings;

    void add(Incident incident, long now) {
        recent.removeIf(seen -> now - seen.at() > WINDOW_NANOS);
        recent.add(new Seen(incident, now));
        int points = recent.stream().mapToInt(seen -> seen.incident().points).sum();
        if (!isOngoing && (points >= POINTS_FOR_COMPLAINT || isHeld(now))) {
            complain(incident.reason, now);
        }
    }

    /** A broker that takes over any leadership is only busy. */
    void handedBack(boolean succeeded, long now) {
        Predicate<Seen> isHandover = seen -> seen.incident() == Incident.FAILED_HANDOVER;
        if (succeeded) {
            recent.removeIf(isHandover);
        } else if (recent.stream().filter(isHandover).allMatch(seen -> now - seen.at() > ONE_HANDOVER_NANOS)) {
            add(Incident.FAILED_HANDOVER, now);
        }
    }

    /** Sets the fault that the broker has now; null for none. */
    void ongoing(@Nullable Suspicion fault, long now) {
        isOngoing = fault != null;
        if (fault != null) {
            complain(fault, now);
        }
    }

    private void complain(Suspicion why, long now) {
        if (!isHeld(now)) {
            doublings = reason == null || now - until > FORGIVEN_NANOS ? 0 : Math.min(doublings + 1, MOST_DOUBLINGS);
        }
        reason = why;
        until = now + (FIRST_HOLD.toNanos() << doublings);
    }

    private boolean isHeld(long now) {
        return reason != null && until - now > 0;
    }

    Optional<Heartbeat.Complaint> complaint(long now) {
        return reason != null && isHeld(now)
                ? Optional.of(new Heartbeat.Complaint(reason, isOngoing))
                : Optional.empty();
    }
}
