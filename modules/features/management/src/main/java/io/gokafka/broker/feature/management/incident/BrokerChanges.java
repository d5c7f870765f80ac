package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Logs the brokers that join, leave, shut down, become unreachable and return. Times come from {@link System#nanoTime}. Single-threaded.
 */
final class BrokerChanges {
    /** Brokers that start together, and a broker that joins, need a moment to connect. */
    private static final Duration TO_CONNECT = Duration.ofSeconds(10);

    /** After a clean shutdown, a broker has this long to return, and again to catch up, before that is worth a warning. */
    static final Duration TO_RESTART = Duration.ofMinutes(5);

    private sealed interface State {}

    /** This broker has not reached the member yet. */
    private record Awaited(long since) implements State {}

    private record Reached() implements State {}

    private record Stopped(long since) implements State {}

    private record Lost(long since) implements State {}

    private final BiConsumer<Level, String> log;
    private final Map<BrokerId, State> states = new HashMap<>();
    private final Map<BrokerId, Long> restartedAt = new HashMap<>();

    BrokerChanges(BiConsumer<Level, String> log) {
        this.log = log;
    }

    void started(BrokerId broker, long now) {
        restartedAt.put(broker, now);
    }

    /** Whether a broker is down, or may still be catching up, because of a planned restart. */
    boolean isRestarting(BrokerId broker, long now) {
        Long since = states.get(broker) instanceof Reached ? restartedAt.get(broker) : null;
        return states.get(broker) instanceof Stopped || (since != null && now - since < TO_RESTART.toNanos());
    }

    /** Returns how many members have become unreachable, whether planned or not. */
    int observe(Observation cluster, long now) {
        followMembers(cluster.members(), now);
        List<BrokerId> lost = new ArrayList<>();
        List<BrokerId> back = new ArrayList<>();
        int gone = 0;
        long longest = 0;
        for (BrokerId member : cluster.members()) {
            State before = states.get(member);
            if (cluster.reachable().contains(member)) {
                states.put(member, new Reached());
                if (before instanceof Lost(long since)) {
                    back.add(member);
                    longest = Math.max(longest, now - since);
                    restartedAt.remove(member);
                } else if (before instanceof Stopped(long since)) {
                    back.add(member);
                    longest = Math.max(longest, now - since);
                    started(member, now);
                }
            } else if (before instanceof Reached && cluster.stopping().contains(member)) {
                states.put(member, new Stopped(now));
                log.accept(Level.INFO, "Broker " + member + " shut down cleanly");
                gone++;
            } else if (before instanceof Stopped(long since) && now - since >= TO_RESTART.toNanos()) {
                states.put(member, new Lost(since));
                log.accept(
                        Level.WARNING,
                        "Broker " + member + " shut down " + IncidentText.time(TO_RESTART)
                                + " ago and has not come back");
            } else if (before instanceof Reached) {
                states.put(member, new Lost(now));
                lost.add(member);
            } else if (before instanceof Awaited(long since) && now - since >= TO_CONNECT.toNanos()) {
                states.put(member, new Lost(since));
                lost.add(member);
            }
        }
        String reached = "; this broker can reach " + cluster.reachable().size() + " of "
                + IncidentText.count(cluster.members().size(), "broker");
        if (!lost.isEmpty()) {
            log.accept(
                    Level.WARNING,
                    IncidentText.brokersAre(lost) + " unreachable (stopped, frozen or disconnected)" + reached);
        }
        if (!back.isEmpty()) {
            String after = (back.size() == 1 ? "" : "up to ") + IncidentText.time(Duration.ofNanos(longest));
            log.accept(Level.INFO, IncidentText.brokersAre(back) + " reachable again after " + after + reached);
        }
        return gone + lost.size();
    }

    private void followMembers(List<BrokerId> members, long now) {
        boolean isFirst = states.isEmpty();
        List<BrokerId> removed =
                states.keySet().stream().filter(id -> !members.contains(id)).toList();
        for (BrokerId broker : removed) {
            states.remove(broker);
            restartedAt.remove(broker);
            log.accept(Level.INFO, "Broker " + broker + " was removed from the cluster");
        }
        for (BrokerId broker : members) {
            if (states.putIfAbsent(broker, new Awaited(now)) == null && !isFirst) {
                log.accept(Level.INFO, "Broker " + broker + " joined the cluster");
            }
        }
    }
}
